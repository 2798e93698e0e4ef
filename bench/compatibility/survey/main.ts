// survey: `talus tlc` beside TLC on the public models of models.tsv; docs/conformance.md has the method.
// Output: Markdown. Each run is kept in bench/results/survey/{tlc,LABEL} and is not repeated; delete it to run again.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { readSample, type SampledModel } from "../conformance/read-sample.ts";
import { cached, runLimited } from "../conformance/run-limited.ts";
import { aspects, compare, initialStatesLine, type Outcome, outcomeOf } from "./compare.ts";
import { tlcCommand, tlcOption } from "../../tlc-jar.ts";

const usage = `usage: node bench/run.js survey --checkouts DIR --tlc CLASSPATH [--talus COMMAND] [--label NAME] [--only REGEX]
DIR holds each repository as OWNER+NAME.`;

/** Processor seconds. Talus gets more, since the survey compares answers and not speed, unless it only has to load. */
const limits = { tlc: 10, talus: 30, loading: 3 };

/** The command line. Returns the exit code: 0, or 1 if the checkers differ; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, tlc: tlcOption, talus: text, label: text, only: text };
  const { values } = parseArgs({ args: [...args], options });
  const { checkouts, label = "talus", only = "" } = values;
  if (checkouts === undefined || values.tlc === undefined) {
    console.log(usage);
    return 64;
  }
  const talusCommand = values.talus?.split(" ") ?? [process.execPath, join(root, "bin/talus.js"), "tlc"];
  const results = join(root, "bench/results/survey");
  const rows: ReturnType<typeof compare>[] = [];
  console.log("| model | TLC | Talus | differences |\n|---|---|---|---|");
  for (const model of readSample(join(root, "bench/compatibility/survey"), checkouts, only)) {
    const tlc = await run(tlcCommand(values.tlc), model, join(results, "tlc"), limits.tlc);
    // a model that TLC rejects is run to its end too, so that a false success would show
    const until = tlc.exit === "limit" ? initialStatesLine : undefined;
    const seconds = tlc.exit !== "limit" || tlc.initialStates !== null ? limits.talus : limits.loading;
    const talus = await run(talusCommand, model, join(results, label), seconds, until);
    const row = compare(tlc, talus);
    rows.push(row);
    const differences = aspects.filter((aspect) => row[aspect] === false);
    console.log(`| ${model.name} | ${describe(tlc)} | ${describe(talus)} | ${differences.join(", ")} |`);
  }
  for (const aspect of aspects) {
    const compared = rows.filter((row) => row[aspect] !== null);
    console.log(`- ${aspect}: ${compared.filter((row) => row[aspect]).length} of ${compared.length}`);
  }
  const agreeing = rows.filter((row) => !Object.values(row).includes(false));
  console.log(`- no difference: ${agreeing.length} of ${rows.length}`);
  return agreeing.length === rows.length ? 0 : 1;
}

async function run(
  command: readonly string[],
  { name, directory, config, spec }: SampledModel,
  results: string,
  seconds: number,
  until?: RegExp,
): Promise<Outcome> {
  const scratch = mkdtempSync(join(tmpdir(), "talus-survey-"));
  const line = [...command, "-workers", "1", "-checkpoint", "0", "-metadir", scratch, "-config", config, spec];
  try {
    return outcomeOf(await cached(results, name, () => runLimited(line, directory, seconds, until)));
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

function describe({ exit, initialStates, counts }: Outcome): string {
  return [exit, initialStates === null ? null : `${initialStates} initial`, counts]
    .filter((part) => part !== null)
    .join(", ");
}
