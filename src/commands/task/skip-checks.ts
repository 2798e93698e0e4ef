import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { runDiagnostic } from "./catalogue.ts";
import { type Evidence, withOmissions } from "../../semantics/verdict/evidence.ts";
import { notChecked } from "../../semantics/verdict/omission.ts";

const hasSafetyPart = (problem: Problem, name: string): boolean =>
  checksOf(problem, "required").some((check) => check.name === name);

/** Returns the names of the checks that are not safety properties: temporal properties, POSTCONDITION, _POSSIBLE and
 *  _PERIODIC. */
export function beyondSafety(problem: Problem): readonly string[] {
  const temporal = [...new Set(problem.liveness.map(({ name }) => name))];
  return [
    ...temporal.map((name) => (hasSafetyPart(problem, name) ? `the liveness part of ${name}` : name)),
    ...(problem.postcondition === null ? [] : [problem.postcondition.name]),
    ...checksOf(problem, "possible").map(({ name }) => name),
    ...(problem.periodic === null ? [] : [problem.periodic]),
  ];
}

/** Adds an omission for the checks of `beyondSafety`, and E601 for each temporal property. `skipped` is the problem
 *  without those that the engine does run. */
export function skipChecks<E extends Evidence<unknown>>(evidence: E, skipped: Problem): E {
  const unsupported = (name: string): Diagnostic => {
    const [first, ...parts] = skipped.liveness.filter((one) => one.name === name);
    const others = parts.map(({ span }) => ({ message: "and so is this part", span }));
    return runDiagnostic("E601", { name, whole: !hasSafetyPart(skipped, name) }, first.span, others);
  };
  const warnings = [...evidence.warnings, ...[...new Set(skipped.liveness.map(({ name }) => name))].map(unsupported)];
  return withOmissions({ ...evidence, warnings }, notChecked(beyondSafety(skipped)));
}
