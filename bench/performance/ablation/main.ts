// ablation: the counted work of a method with each heuristic and without it. Output: Markdown.
import { basename, join } from "node:path";
import { parseArgs } from "node:util";
import { invariant } from "../../../src/base/invariant.ts";
import { hasViolation } from "../../../src/commands/portfolio/rank.ts";
import { readModel } from "../../../src/index.ts";
import { Budget, workwatch } from "../../../src/runtime/index.ts";
import { withTuning } from "../../../test/override-tuning.ts";
import { compareRuns, type Pair, type Run } from "./compare-runs.ts";
import { heuristics, type Switch } from "./heuristics.ts";
import { type Method, methods, type Sample } from "./models.ts";

const usage = "usage: npm run bench -- ablation [--only REGEX] [--work SECONDS (20)]";

/** The command line. Returns the exit code: 0, 1 if a switch changes a verdict, or 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const options = { only: { type: "string", default: "" }, work: { type: "string", default: "20" } } as const;
  const { values } = parseArgs({ args: [...args], options });
  const workSeconds = Number(values.work);
  const chosen = heuristics.filter(({ name }) => new RegExp(values.only).test(name));
  if (!(workSeconds > 0) || chosen.length === 0) {
    console.error(usage);
    return 64;
  }
  console.log("| heuristic | mean gain | best gain | decided only with it | only without it | shorter certificate |");
  console.log("|---|--:|--:|---|---|---|");
  const usual = new Map<Sample, Run>();
  const wrong: string[] = [];
  for (const { name, method, off } of chosen) {
    const pairs: Pair[] = [];
    for (const sample of methods[method].samples) {
      const run = (change: Switch): Promise<Run> => measure(root, method, sample, change, workSeconds);
      const on = usual.get(sample) ?? (await run({}));
      usual.set(sample, on);
      pairs.push({ model: basename(sample.config, ".cfg"), on, off: await run(off) });
    }
    const { gain, onlyWith, onlyWithout, shorterCertificate, contradictions } = compareRuns(pairs);
    const lists = [onlyWith, onlyWithout, shorterCertificate].map((models) => models.join(", "));
    console.log(`| ${[name, gain?.mean.toFixed(2), gain?.max.toFixed(2), ...lists].join(" | ")} |`);
    wrong.push(...contradictions.map((model) => `${name} changes the verdict of ${model}`));
  }
  for (const line of wrong) console.error(line);
  return wrong.length === 0 ? 0 : 1;
}

async function measure(root: string, method: Method, sample: Sample, change: Switch, limit: number): Promise<Run> {
  const model = await readModel({ spec: join(root, "specs", sample.spec), config: join(root, "specs", sample.config) });
  const { run, options: own } = methods[method];
  const worked = workwatch();
  const { signal } = new Budget().child({ workSeconds: limit });
  const options = { ...own, ...sample.options, ...change.options, findVacuous: false, workers: 1, signal };
  const answer = await withTuning(change.tuning ?? {}, () => run(model, options));
  const { kind } = answer.verdict;
  invariant(kind !== "error", "a measured model has no errors");
  // walks can only find an error, and a run that the limit has ended may still claim a depth
  const isOpen = kind === "unknown" || method === "simulate" || signal?.aborted === true;
  const outcome = hasViolation(answer) ? "error" : isOpen ? "undecided" : "no error";
  return { outcome, work: worked(), certificate: answer.details.certificate?.text.length };
}
