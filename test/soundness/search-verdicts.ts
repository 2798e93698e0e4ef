// Runs one engine directly on a problem, for the tests that compare the symbolic and the explicit search.
import { Budget } from "../../src/runtime/index.ts";
import { checkBounded } from "../../src/engines/bmc/index.ts";
import { explore } from "../with-verdict.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import type { Verdict } from "../../src/semantics/verdict/verdict.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { verdictsOf } from "../../src/semantics/verdict/conclude.ts";

const commonOptions = { seed: 0, budget: new Budget() };

/** The kind of the first verdict other than "holds", if there is one. */
const firstFailure = (verdicts: readonly Verdict[]): Verdict["kind"] =>
  (verdicts.find(({ kind }) => kind !== "holds") ?? verdicts[0]).kind;

/** The verdict of the bounded search; "holds" only if nothing stays undecided. */
export async function boundedVerdict(problem: Problem, length = 4): Promise<Verdict["kind"]> {
  const options = { ...commonOptions, length, maxErrors: 1, view: null, solver: "auto", encoding: "auto" };
  return firstFailure(verdictsOf(await checkBounded(problem, options, silentReporter)));
}

/** The verdict of the explicit search through all states. */
export async function explicitVerdict(problem: Problem): Promise<Verdict["kind"]> {
  const options = { ...commonOptions, depth: null, workers: 1, compile: "never" as const, now: () => 0 };
  return firstFailure(verdictsOf(await explore(problem, options, silentReporter)));
}
