import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { allVerdicts, splitVerdicts, type Result } from "../../eval/verdict/result.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { weightOf } from "../../answer/index.ts";
import { runDiagnostic } from "./catalogue.ts";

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

/** The report with the verdict that matters most in front. What holds apart from a property that was not checked is
 *  `unknown`, never `holds`: refusals make one verdict more, unless there is a violation. The order of the others is
 *  kept. */
export function judge(report: Result, refusals: Refusals): Result {
  const detail = `${refusals.names.join(", ")} ${refusals.names.length === 1 ? "was" : "were"} not checked`;
  const verdicts = allVerdicts(report);
  const violation = verdicts.some((verdict) => weightOf(verdict) === 2);
  const whole = verdicts.every(
    (verdict) => verdict.kind === "proved" || (verdict.kind === "holds" && verdict.complete && verdict.depth >= 0),
  );
  const within = verdicts
    .flatMap((verdict) => ("within" in verdict && verdict.within !== undefined ? [verdict.within] : []))
    .at(0);
  const open: Verdict = {
    kind: "unknown",
    depth: report.depth,
    reason: "incomplete",
    cause: "skipped",
    detail,
    ...(whole ? { otherwise: "no error" } : {}),
    ...(within === undefined ? {} : { within }),
  };
  const refused: readonly Verdict[] = refusals.names.length === 0 || violation ? [] : [open];
  const ranked = [...verdicts, ...refused]
    .map((verdict, i) => ({ verdict, i }))
    .sort((a, b) => weightOf(b.verdict) - weightOf(a.verdict) || a.i - b.i);
  return {
    ...report,
    ...splitVerdicts(ranked.map((r) => r.verdict)),
    warnings: [...report.warnings, ...refusals.diagnostics],
  };
}
