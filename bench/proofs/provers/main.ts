// provers: records each strategy of `prove` alone, in counted work, and says which of them wins where. Output: Markdown.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { type ProverName, proverNames } from "../../../src/commands/answer/engine-names.ts";
import { prove, readModel } from "../../../src/index.ts";
import { Budget, workwatch } from "../../../src/runtime/index.ts";
import { readTable } from "../../read-table.ts";
import { type ProverModel, proverModels, workLimits } from "./models.ts";

const usage = `usage: npm run bench -- provers
       npm run bench -- provers record --checkouts DIR [--only REGEX] [--strategy REGEX]
  Repositories are cloned as OWNER+NAME. --only matches GROUP/NAME.`;

const columns = ["model", "strategy", "verdict", "work", "characters"] as const;

/** One prover on one model. `characters` is the length of the certificate. */
type Recording = Readonly<Record<string, string>>;

/** The command line. Returns the exit code: 0, or 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, only: text, strategy: text };
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { checkouts, only = "", strategy = "" } = values;
  const file = join(root, "bench/proofs/provers/recordings.tsv");
  if (positionals.length === 0) printWins(readTable(file));
  else if (positionals[0] === "record" && checkouts !== undefined) {
    for (const model of proverModels(root, checkouts).filter((one) => new RegExp(only).test(nameOf(one))))
      for (const name of proverNames.filter((one) => new RegExp(strategy).test(one)))
        save(file, await record(model, name));
  } else {
    console.error(usage);
    return 64;
  }
  return 0;
}

const nameOf = ({ group, name }: ProverModel): string => `${group}/${name}`;

async function record(subject: ProverModel, strategy: ProverName): Promise<Recording> {
  const model = await readModel(subject.request);
  const worked = workwatch();
  const { signal } = new Budget().child({ workSeconds: workLimits[subject.group] });
  const options = { strategies: [strategy], advice: "none", findVacuous: false, workers: 1, signal } as const;
  const { verdict, details } = await prove(model, options);
  const characters = verdict.kind === "proved" ? String(details.certificate?.text.length ?? "") : "";
  return { model: nameOf(subject), strategy, verdict: verdict.kind, work: worked().toFixed(2), characters };
}

/** Adds a recording to the file, in place of an earlier one. */
function save(file: string, recording: Recording): void {
  const lineOf = (row: Recording): string => columns.map((column) => row[column] || "-").join("\t");
  const others = readTable(file).filter((row) => row.model !== recording.model || row.strategy !== recording.strategy);
  writeFileSync(file, `${[columns.join("\t"), ...[...others, recording].map(lineOf).sort()].join("\n")}\n`);
  console.log(lineOf(recording));
}

function printWins(recordings: readonly Recording[]): void {
  const proofs = recordings.filter(({ verdict }) => verdict === "proved");
  const rivalsOf = (proof: Recording): readonly Recording[] =>
    proofs.filter((other) => other.model === proof.model && other !== proof);
  const isLeast = (column: string) => (proof: Recording) =>
    rivalsOf(proof).every((other) => Number(proof[column]) <= Number(other[column]));
  const countModels = (rows: readonly Recording[]): number => new Set(rows.map(({ model }) => model)).size;
  console.log(`Some prover proves ${countModels(proofs)} of ${countModels(recordings)} models.\n`);
  console.log("| strategy | proves | no other does | with the least work | with the shortest certificate |");
  console.log("|---|---:|---:|---:|---:|");
  for (const name of proverNames) {
    const own = proofs.filter(({ strategy }) => strategy === name);
    const tests = [(proof: Recording) => rivalsOf(proof).length === 0, isLeast("work"), isLeast("characters")];
    console.log(`| ${[`\`${name}\``, own.length, ...tests.map((test) => own.filter(test).length)].join(" | ")} |`);
  }
}
