// consensus: what `talus prove` makes of public protocols that IC3 alone does not prove. Input: the checkouts that
// models.tsv lists. Output: a Markdown row for each model.
import { existsSync, mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { type Ran, runCase } from "../../compatibility/corpus/run-case.ts";
import { readTable } from "../../read-table.ts";
import { type ProveCase, withoutLemmas } from "./without-lemmas.ts";

const usage = `usage: npm run bench -- consensus --checkouts DIR [--held-out | --unseen | --without-lemmas] [--only REGEX]
    [--timeout 120] [--talus FILE] [-- OPTIONS OF PROVE]
  Repositories are cloned as OWNER+NAME; bench/proofs/consensus lists their revisions.`;

/** The keys of the command's JSON that are read here. */
interface Answer {
  readonly verdict: string;
  readonly engine: string | null;
  readonly reason: string | null;
  readonly stats: Readonly<Record<string, number>>;
  readonly invariant: string | null;
}

/** The command line. Returns the exit code: 0, or 1 if a run ends without an answer; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const flag = { type: "boolean" } as const;
  const lists = { "held-out": flag, unseen: flag, "without-lemmas": flag };
  const options = { checkouts: text, only: text, timeout: text, talus: text, ...lists };
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { checkouts = "", only = "", timeout = "120", talus = join(root, "bin/talus.js") } = values;
  const directory = join(root, "bench/results/consensus");
  const table = values.unseen === true ? "unseen" : values["held-out"] === true ? "held-out" : "models";
  const all =
    values["without-lemmas"] === true && checkouts !== ""
      ? withoutLemmas(checkouts, directory)
      : listedIn(join(root, "bench/proofs/consensus", `${table}.tsv`), checkouts);
  const models = all
    .filter(({ name }) => new RegExp(only).test(name))
    .map((model) => ({ ...model, options: [...model.options, ...positionals] }));
  const missing = models.map(({ directory, spec }) => join(directory, spec)).find((path) => !existsSync(path));
  if (checkouts === "" || missing !== undefined || !(Number(timeout) > 0)) {
    console.error(checkouts === "" || missing === undefined ? usage : `${missing} does not exist`);
    return 64;
  }
  mkdirSync(directory, { recursive: true });
  const limits = { directory, talus: resolve(talus), seconds: Number(timeout), megabytes: 8000 };
  console.log(
    "| model | verdict | engine | state bits | clauses | characters | seconds | processor seconds | MB | why |",
  );
  console.log("|---|---|---|---:|---:|---:|---:|---:|---:|---|");
  let exitCode = 0;
  for (const { name, ...model } of models) {
    const ran = await runCase({ command: "prove", ...model }, limits);
    if (answerOf(ran) === null) exitCode = 1;
    console.log(rowOf(name, ran));
  }
  return exitCode;
}

const listedIn = (table: string, checkouts: string): readonly ProveCase[] =>
  readTable(table).map(({ name, repository, folder, arguments: line }) => {
    const [spec, ...options] = line.split(" ");
    return { name, directory: resolve(checkouts, repository.replace("/", "+"), folder), spec, options };
  });

function rowOf(name: string, ran: Ran): string {
  const { verdict, engine, stats, reason, invariant } = answerOf(ran) ?? { verdict: "no answer", reason: ran.killed };
  const costs = [ran.seconds.toFixed(1), ran.processorSeconds.toFixed(1), ran.megabytes];
  const why = reason?.replaceAll("|", "/");
  const sizes = [stats?.stateBits, stats?.clauses, invariant?.length];
  return `| ${[name, verdict, engine, ...sizes, ...costs, why].join(" | ")} |`;
}

function answerOf({ stdout }: Ran): Partial<Answer> | null {
  try {
    return JSON.parse(stdout);
  } catch {
    return null;
  }
}
