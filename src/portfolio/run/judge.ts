import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Result } from "../../eval/verdict/result.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { runDiagnostic } from "./catalogue.ts";
import { withOmissions } from "../../eval/verdict/conclude.ts";
import { notChecked } from "../../eval/verdict/omission.ts";

/** What the config asks for and the run does not check: names, and a finding each where the config has not said it
 *  already (W304). */
export interface Refusals {
  readonly names: readonly string[];
  readonly diagnostics: readonly Diagnostic[];
}

/** Liveness properties, once each where several parts of one are about liveness, postconditions, and what the config
 *  says is `_POSSIBLE`. */
export function refusalsOf(problem: Problem): Refusals {
  const checkedInPart = new Set(checksOf(problem, "required").map((property) => property.name));
  const liveness = problem.liveness.filter(
    ({ name }, i) => problem.liveness.findIndex((property) => property.name === name) === i,
  );
  const parts = (name: string): readonly Span[] =>
    problem.liveness.filter((property) => property.name === name).map((property) => property.span);
  return {
    names: [
      ...liveness.map(({ name }) => (checkedInPart.has(name) ? `the liveness part of ${name}` : name)),
      ...(problem.postcondition === null ? [] : [problem.postcondition.name]),
      ...checksOf(problem, "possible").map(({ name }) => name),
      ...(problem.periodic === null ? [] : [problem.periodic]),
    ],
    diagnostics: liveness.map(({ name, span }) => {
      const others = parts(name)
        .slice(1)
        .map((part) => ({ message: "and so is this part", span: part }));
      return runDiagnostic("E601", { name, whole: !checkedInPart.has(name) }, span, others);
    }),
  };
}

/** Concludes the report again, with the refused checks as omissions. */
export function judge(report: Result, refusals: Refusals): Result {
  const warnings = [...report.warnings, ...refusals.diagnostics];
  return withOmissions({ ...report, warnings }, notChecked(refusals.names));
}
