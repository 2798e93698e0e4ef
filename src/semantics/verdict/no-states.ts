// Warnings for a check that succeeds only because there is nothing to check.
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { noSpan } from "../../base/span.ts";
import { engineDiagnostic } from "./catalogue.ts";
import { constraintsOf, restrictionText } from "./restriction.ts";

/** Returns W601 if the spec has no "initial" state, or W602 if its constraints let no state be "expanded". */
export function noStates(problem: Problem, missing: "initial" | "expanded"): Diagnostic {
  const start = problem.init?.span ?? noSpan;
  return missing === "initial"
    ? engineDiagnostic("W601", {}, start)
    : engineDiagnostic("W602", {}, checksOf(problem, "restriction", "state")[0]?.span ?? start);
}

/** Returns W606: no behaviour is fair, so the properties `names` hold vacuously. `isCut` says that a constraint has
 *  excluded steps, in which case the warning points at the constraint. */
export function nothingFair(problem: Problem, names: readonly string[], isCut = true): Diagnostic {
  if (!isCut) return engineDiagnostic("W606", { names, within: null }, problem.fairness[0].span);
  const [first] = checksOf(problem, "restriction");
  return engineDiagnostic("W606", { names, within: restrictionText(constraintsOf(problem)) }, first.span);
}
