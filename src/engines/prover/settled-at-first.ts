import type { Problem } from "../../core/ir/ir.ts";
import { checkBounded } from "../bmc/check-bounded.ts";
import { sampleOf, testClaim } from "../../certificate/cross-check/index.ts";
import { type CheckOptions, type Reporter, silentReporter } from "../../eval/verdict/report.ts";
import type { Result } from "../../eval/verdict/result.ts";

/**
 * Returns the result if the initial states alone decide the problem: a false assumption, an error in Init, a violation
 * in an initial state, or no initial state at all. Null means that something is left to prove.
 */
export async function settledAtFirst(
  problem: Problem,
  options: Omit<CheckOptions, "length" | "maxErrors">,
  reporter: Reporter,
): Promise<Result | null> {
  const limits = { length: 0, maxErrors: 1, findVacuous: true, crossCheck: false };
  const report = await checkBounded(
    problem,
    { ...options, ...limits, unwinds: false },
    { ...silentReporter, note: reporter.note },
  );
  const first = report.verdict;
  const noStates = first.kind === "holds" && first.complete; // nothing is reachable
  if (noStates && options.crossCheck !== false) testClaim(problem, sampleOf(problem), { maxSteps: first.depth });
  return first.kind !== "holds" || noStates || problem.init === null || problem.next === null ? report : null;
}
