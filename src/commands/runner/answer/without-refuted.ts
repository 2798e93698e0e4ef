// If the explicit evaluator refutes an exact encoding, the symbolic evaluator has a bug that this spec exposes. Every
// engine that uses it may then have missed an error, even one whose own cross-check has passed.
import type { Coverage } from "../../../semantics/verdict/coverage.ts";
import { verdictOf } from "../../../semantics/verdict/conclude.ts";
import { errorIn, type Evidence, isAboutSearch, withdrawn } from "../../../semantics/verdict/evidence.ts";
import { isSuccess } from "../../../semantics/verdict/verdict.ts";
import { factsIn, isRefutation } from "../../../semantics/verdict/fact.ts";
import { warningOf } from "../../task/fact-warnings.ts";

/** Returns the evidence without the coverage that rests on the symbolic evaluator, if one of its facts is a
 *  refutation. Replayed counterexamples stand, and so does the coverage of the explicit evaluator. */
export function withoutRefuted<E extends Evidence<unknown>>(evidence: E): E {
  const refutation = factsIn(evidence).find(isRefutation);
  if (refutation === undefined) return evidence;
  const covered = evidence.covered.filter((one) => isExplicit(one, evidence));
  if (covered.length === evidence.covered.length) return evidence;
  const rest = { ...evidence, covered };
  const error = errorIn(evidence);
  if (error === undefined ? isSuccess(verdictOf(rest)) : !isAboutSearch(error)) return rest;
  return withdrawn(
    evidence,
    `the explicit evaluator has refuted the symbolic encoding of this spec (${warningOf(refutation).code})`,
  );
}

/** A compiled search executes the formulas of the symbolic evaluator. A stopped search may be that of any engine. */
function isExplicit({ basis, extent, isSymbolic }: Coverage, { engine, stats }: Evidence<unknown>): boolean {
  const isExplicitEngine = (engine === "explicit" || engine === "depth-first") && stats.compiledStates === undefined;
  return isExplicitEngine && basis.kind === "search" && extent !== "stopped" && isSymbolic !== true;
}
