// edits: `talus check` after an edit, without hints (cold) and with those of the version before (warm). Input: clones
// of the repositories in histories.tsv. Output: a Markdown row for each pair of versions, and a summary.
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { geometricMean } from "../../geometric-mean.ts";
import { readHistories } from "./histories.ts";
import { measurePair, type Pair, type Timed } from "./measure-pair.ts";
import { measureSaves } from "./measure-saves.ts";

const usage = `usage: npm run bench -- edits --checkouts DIR [--set held-out|development|passing] [--only REGEX] [--timeout 60]
       npm run bench -- edits --saves N
  Repositories are cloned as OWNER+NAME, with their history. REGEX selects pairs, such as "vsr 45fe3f0".`;

/** A cold run of more seconds than this counts as slow. */
const slow = 10;

/** The command line. Returns the exit code: 0, or 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, only: text, timeout: text, saves: text, set: text } as const;
  const { values } = parseArgs({ args: [...args], options });
  const { checkouts = "", only = "", timeout = "60", saves, set = "held-out" } = values;
  const talus = [process.execPath, join(root, "bin/talus.js")];
  const results = join(root, "bench/results/edits");
  if (Number(saves) > 0) {
    printMemory(await measureSaves(talus, results, Number(saves)));
    return 0;
  }
  const selected = readHistories(root, resolve(checkouts))
    .filter((history) => history.set === set)
    .flatMap((history) => history.revisions.map((id, version) => ({ name: `${history.name} ${id}`, history, version })))
    .filter(({ name, version }) => version > 0 && new RegExp(only).test(name));
  const missing = selected.map(({ history }) => history.clone).find((clone) => !existsSync(clone));
  if (checkouts === "" || missing !== undefined || selected.length === 0 || !(Number(timeout) > 0)) {
    console.error(checkouts === "" || missing === undefined ? usage : `${missing} does not exist`);
    return 64;
  }
  const setup = { talus, results: join(results, `${timeout}s`), timeout: Number(timeout) };
  console.log("| version | earlier | cold | seconds | warm | seconds | engine | winner alone |");
  console.log("|---|---|---|---:|---|---:|---|---:|");
  const pairs: Pair[] = [];
  for (const { name, history, version } of selected) {
    const pair = await measurePair(history, version, setup);
    const alone = pair.alone?.seconds.toFixed(1);
    const cells = [pair.cold, pair.warm].flatMap((run) => [outcomeOf(run), run.seconds.toFixed(1)]);
    console.log(`| ${[name, outcomeOf(pair.earlier), ...cells, pair.warm.engine, alone].join(" | ")} |`);
    pairs.push(pair);
  }
  printSummary(pairs);
  return 0;
}

const outcomeOf = ({ verdict, property }: Timed): string => property ?? verdict;

/** The check that failed before fails again, in either run. */
const hasOldBug = ({ earlier, cold, warm }: Pair): boolean =>
  earlier.verdict === "violated" && [cold, warm].some((run) => outcomeOf(run) === outcomeOf(earlier));

function printSummary(pairs: readonly Pair[]): void {
  const speedUp = (some: readonly Pair[]): string => {
    const ratios = some.map(({ cold, warm }) => cold.seconds / warm.seconds);
    return some.length === 0 ? "none" : `${some.length}, ${geometricMean(ratios).toFixed(1)} times as fast`;
  };
  const surviving = pairs.filter(hasOldBug);
  const loss = Math.max(0, ...pairs.map(({ cold, warm }) => warm.seconds - cold.seconds));
  console.log(`\nPairs in which the bug survives: ${speedUp(surviving)}.`);
  console.log(`Those with a cold run over ${slow} s: ${speedUp(surviving.filter(({ cold }) => cold.seconds > slow))}.`);
  console.log(`The greatest loss of a warm run: ${loss.toFixed(1)} s.`);
  for (const start of ["cold", "warm"] as const) {
    const ratios = pairs.flatMap((pair) => (pair.alone === null ? [] : pair[start].seconds / pair.alone.seconds));
    if (ratios.length > 0)
      console.log(`A ${start} run, relative to the winner alone: ${geometricMean(ratios).toFixed(2)}.`);
  }
}

function printMemory(megabytes: readonly number[]): void {
  const stride = Math.ceil((megabytes.length - 1) / 10);
  console.log("| saves | MB |\n|---:|---:|");
  for (const [saves, resident] of megabytes.entries())
    if (saves % stride === 0) console.log(`| ${saves} | ${resident.toFixed(0)} |`);
}
