// Decides the verdict of a bounded search that met an undefined value, such as a CHOOSE without a match; see
// NOTE(undefined values).
import type { Problem } from "../../core/ir/ir.ts";
import type { UndefinedValue } from "../../semantics/verdict/error-verdict.ts";
import { engineDiagnostic } from "../../semantics/verdict/catalogue.ts";
import type { CheckOptions } from "../../semantics/verdict/report.ts";
import { errorIn, type Evidence, evidenceOf } from "../../semantics/verdict/evidence.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { verdictsOf } from "../../semantics/verdict/conclude.ts";

/** The result of a search, and the first undefined value that it skipped. */
export interface Searched extends Evidence {
  readonly skipped: UndefinedValue | null;
}

/** Whether the search has reached its bound without an error, even if it has left behaviours out. */
export const isClearInPart = (verdict: Verdict): verdict is Extract<Verdict, { kind: "holds" | "unknown" }> =>
  verdict.kind === "holds" || (verdict.kind === "unknown" && verdict.otherwise !== undefined);

const hasEnded = (verdict: Verdict): boolean =>
  (verdict.kind === "unknown" && verdict.cause === "walks") || isClearInPart(verdict);

/** Whether the checks hold but for skipped undefined values, or symbolic random runs have ended without an error. */
const findsNoError = (result: Evidence): boolean =>
  result.omissions.every(({ reason }) => reason === "undefined") && verdictsOf(result).every(hasEnded);

/** Runs a search that may skip the behaviours with an undefined value. If it skips one, the result is:
 *  - a counterexample that it found anyway, with warning W609;
 *  - under `choosesUndefined`, success with warning W610, if a second search finds that the checks hold for every
 *    choice of the value. `search` gets `isFree` for that. It cannot decide deadlocks, lassos or _POSSIBLE, because the
 *    additional behaviours could change their results;
 *  - otherwise, the undefined value as an evaluation error, and the reason if the search gave up before its bound. */
export async function pastUndefined(
  problem: Problem,
  options: CheckOptions,
  search: (problem: Problem, isFree: boolean) => Promise<Searched>,
): Promise<Evidence> {
  const { skipped, ...found } = await search(problem, false);
  if (skipped === null) return found;
  const { message, span } = skipped.diagnostic;
  const warned = (result: Evidence, code: "W609" | "W610"): Evidence => ({
    ...result,
    warnings: [...result.warnings, engineDiagnostic(code, { message }, span)],
  });
  if (errorIn(found) !== undefined) return warned(found, "W609");
  const isSafety =
    problem.liveness.length === 0 &&
    problem.checks.every(({ role }) => role === "required") &&
    (!problem.checkDeadlock || options.runs !== undefined);
  if (options.choosesUndefined === true && isSafety && findsNoError(found)) {
    const { skipped: _, ...free } = await search({ ...problem, checkDeadlock: false }, true);
    if (findsNoError(free)) return warned(free, "W610");
  }
  const reasons = verdictsOf(found).filter((one) => !hasEnded(one));
  return {
    ...found,
    findings: evidenceOf([skipped, ...reasons]).findings,
    covered: [],
    facts: [],
    warnings: [],
    details: {},
  };
}
