import type { Span } from "../../../base/span.ts";
import type { Expr, Program } from "../../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import type { Lowered } from "../../../frontend/lower/lowered.ts";

const isInside = (inner: Span, outer: Span): boolean =>
  inner.file === outer.file && outer.start <= inner.start && inner.end <= outer.end;

/** Returns the sorted labels (`Name::`) that are left in a formula and in the definitions that it uses. The IR has no
 *  labels, so they are found by position. Quint has none, and binds `__label_Name` instead. */
export function labelsIn(program: Program, labels: Lowered["labels"], formula: Expr): readonly string[] {
  const parts = [...reachable(formula, (part) => evaluatedParts(part, program))];
  const written = labels.filter((label) => parts.some(({ span }) => isInside(span, label.span)));
  const bindings = parts.flatMap((part) => (part.kind === "let" ? part.definitions : []));
  const bound = bindings.flatMap(({ name }) => /^q?__label_(\w+)$/.exec(name)?.[1] ?? []);
  return [...new Set([...written.map(({ name }) => name), ...bound])].sort();
}
