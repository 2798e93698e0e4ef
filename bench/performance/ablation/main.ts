// ablation: the counted work of a method with each heuristic and without it. Output: Markdown.
import { parseArgs } from "node:util";
import { proverNames } from "../../../src/commands/answer/engine-names.ts";
import { compareRuns, type Pair } from "./compare-runs.ts";
import { heuristics } from "./heuristics.ts";
import { Measurements } from "./measure.ts";
import { methodNamed } from "./models.ts";
import { recordedPairs } from "./recorded-provers.ts";

const usage = `usage: npm run bench -- ablation --checkouts DIR [--only REGEX] [--work SECONDS (10)]
  Repositories are cloned as OWNER+NAME.`;

/** The command line. Returns the exit code: 0, 1 if a switch changes a verdict, or 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, only: { ...text, default: "" }, work: { ...text, default: "10" } };
  const { checkouts, only, work } = parseArgs({ args: [...args], options }).values;
  if (checkouts === undefined || !(Number(work) > 0)) {
    console.error(usage);
    return 64;
  }
  const isChosen = (name: string): boolean => new RegExp(only).test(name);
  const measurements = new Measurements({ root, checkouts, work: Number(work) });
  const wrong: string[] = [];
  console.log("| heuristic | mean gain | best gain | decided only with it | only without it | shorter result |");
  console.log("|---|--:|--:|---|---|---|");
  for (const { name, method, off } of heuristics.filter(({ name }) => isChosen(name))) {
    const pairs: Pair[] = [];
    for (const sample of methodNamed(method).samples) {
      const on = await measurements.of(method, sample, {});
      pairs.push({ model: sample.name, on, off: await measurements.of(method, sample, off) });
    }
    wrong.push(...printRow(name, pairs));
  }
  for (const prover of proverNames.filter((name) => isChosen(`prover ${name}`)))
    printRow(`prover \`${prover}\``, recordedPairs(root, prover));
  for (const line of wrong) console.error(line);
  return wrong.length === 0 ? 0 : 1;
}

/** Returns a message for each verdict that the switch changes. */
function printRow(name: string, pairs: readonly Pair[]): readonly string[] {
  const { gain, onlyWith, onlyWithout, shorter, contradictions } = compareRuns(pairs);
  const lists = [onlyWith, onlyWithout, shorter].map((models) =>
    models.length > 3 ? `${models.length} models` : models.join(", "),
  );
  console.log(`| ${[name, gain?.mean.toFixed(2), gain?.max.toFixed(2), ...lists].join(" | ")} |`);
  return contradictions.map((model) => `${name} changes the verdict of ${model}`);
}
