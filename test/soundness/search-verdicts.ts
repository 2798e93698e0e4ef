import { Budget } from "../../src/runtime/index.ts";
import { checkBounded } from "../../src/engines/bmc/index.ts";
import { explore } from "../../src/engines/bfs/explore.ts";
import { silentReporter } from "../../src/eval/verdict/report.ts";
import type { Verdict } from "../../src/eval/verdict/verdict.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { allVerdicts } from "../../src/eval/verdict/result.ts";

const common = { seed: 0, budget: new Budget() };

const firstProblem = (verdicts: readonly Verdict[]): Verdict["kind"] =>
  (verdicts.find(({ kind }) => kind !== "holds") ?? verdicts[0]).kind;

/** The verdict of the bounded search; "holds" only if nothing stays undecided. */
export async function boundedVerdict(problem: Problem, length = 4): Promise<Verdict["kind"]> {
  const options = { ...common, length, maxErrors: 1, view: null, solver: "auto", encoding: "auto" };
  return firstProblem(allVerdicts(await checkBounded(problem, options, silentReporter)));
}

/** The verdict of the explicit search through all states. */
export async function explicitVerdict(problem: Problem): Promise<Verdict["kind"]> {
  const options = { ...common, depth: null, workers: 1, now: () => 0 };
  return firstProblem(allVerdicts(await explore(problem, options, silentReporter)));
}
