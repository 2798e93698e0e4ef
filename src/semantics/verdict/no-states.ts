// The facts of a check that succeeds only because there is nothing to check.
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { noSpan } from "../../base/span.ts";
import type { NoFairBehaviour, NoState } from "./fact.ts";
import { constraintsOf, restrictionText } from "./restriction.ts";

/** Says that the spec has no "initial" state, or that its constraints let no state be "expanded". */
export function noStates(problem: Problem, missing: "initial" | "expanded"): NoState {
  const start = problem.init?.span ?? noSpan;
  if (missing === "initial") return { kind: "lack", of: "initial state", span: start };
  const span = checksOf(problem, "restriction", "state")[0]?.span ?? start;
  return { kind: "lack", of: "initial state within the constraints", span };
}

/** Says that no behaviour is fair, so that the properties `names` hold vacuously. `isCut`: a constraint has excluded
 *  steps, in which case the fact points at the constraint. */
export function nothingFair(problem: Problem, names: readonly string[], isCut = true): NoFairBehaviour {
  const within = isCut ? restrictionText(constraintsOf(problem)) : null;
  const [{ span }] = isCut ? checksOf(problem, "restriction") : problem.fairness;
  return { kind: "lack", of: "fair behaviour", names, within, span };
}
