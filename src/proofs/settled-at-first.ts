import { withoutChecks } from "../core/ir/checks-of.ts";
import type { Problem } from "../core/ir/ir.ts";
import { checkBounded } from "../engines/bmc/check-bounded.ts";
import { sampleOf, testClaim } from "../engines/shared/cross-check/index.ts";
import { type CheckOptions, type Reporter, silentReporter } from "../semantics/verdict/report.ts";
import type { Evidence } from "../semantics/verdict/evidence.ts";
import { verdictOf } from "../semantics/verdict/conclude.ts";

/**
 * Returns the result if the initial states alone decide the problem: a false assumption, an error in Init, a violation
 * in an initial state, or no initial state at all. Null means that something is left to prove.
 */
export async function settledAtFirst(
  problem: Problem,
  options: Omit<CheckOptions, "length" | "maxErrors">,
  reporter: Reporter,
): Promise<Evidence | null> {
  const initialStatesOnly = { length: 0, maxErrors: 1, findVacuous: true, crossCheck: false, unwinds: false };
  const notesOnly = { ...silentReporter, note: reporter.note };
  const report = await checkBounded(
    withoutChecks(problem, "possible"),
    { ...options, ...initialStatesOnly },
    notesOnly,
  );
  const verdict = verdictOf(report);
  if (verdict.kind !== "holds") return report;
  // a search of length 0 is complete only if no state is reachable
  if (verdict.complete) {
    if (options.crossCheck !== false) testClaim(problem, sampleOf(problem), { maxSteps: verdict.depth });
    return report;
  }
  const hasNoBehaviourSpec = problem.init === null || problem.next === null;
  return hasNoBehaviourSpec ? report : null;
}
