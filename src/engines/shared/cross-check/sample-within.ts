import type { NamedExpr, Problem } from "../../../core/ir/ir.ts";
import { Disagreement } from "./disagreement.ts";
import type { Sample } from "./sample.ts";
import { testClaim, testInvariant } from "./test-claim.ts";

/** Whether the walks have no error and stay within the candidate. The encoding of an induction must admit only such
 *  walks. A job needs this test, since the obligation that a walk refutes may be another job's. */
export function isSampleWithin(problem: Problem, sample: Sample, candidate: NamedExpr): boolean {
  try {
    testClaim(problem, sample, {});
    testInvariant(problem, sample, candidate);
    return true;
  } catch (error) {
    if (error instanceof Disagreement) return false;
    throw error;
  }
}
