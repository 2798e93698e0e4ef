import { formatCount } from "../../base/format-count.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Binding } from "../../core/ir/ir.ts";
import type { Span } from "../../base/span.ts";
import { printValue } from "../../core/value/print.ts";
import type { Value } from "../../core/value/value.ts";
import { boundTo, close, type Frame } from "../../frontend/config/part.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import { variableQuantifier } from "../verdict/variable-quantifier.ts";
import { EvaluationError, evaluationDiagnostic, type Evaluator } from "../evaluator/index.ts";

/** A formula that cannot be checked: what it is, as the subject of "cannot be checked". */
export class NotCheckable extends Error {
  readonly span: Span;
  constructor(what: string, span: Span) {
    super(what);
    this.span = span;
  }
}

/** Returns a scope for each combination of values of a quantifier's variables. Throws NotCheckable unless its sets are
 *  constant and small, and EvaluationError if one has no value. */
export function quantifierScopes(
  evaluator: Evaluator,
  { bindings, span }: { readonly bindings: readonly Binding[]; readonly span: Span },
  outer: readonly Frame[],
  maxScopes = 100_000,
): readonly (readonly Frame[])[] {
  let scopes: readonly (readonly Frame[])[] = [outer];
  for (const binding of bindings) {
    const elements = scopes.length === 0 ? [] : elementsOf(evaluator, binding, outer);
    if (scopes.length * elements.length > maxScopes)
      throw new NotCheckable(`a quantifier over more than ${formatCount(maxScopes)} elements`, span);
    scopes = scopes.flatMap((frames) => elements.map((value) => [...frames, ...boundTo(binding, value)]));
  }
  return scopes;
}

function elementsOf(evaluator: Evaluator, binding: Binding, frames: readonly Frame[]): readonly Value[] {
  const set = close({ expr: binding.set, frames });
  if (levelOf(evaluator.program, set) > 0 || freeLocals(set).size > 0)
    throw new NotCheckable(variableQuantifier, binding.set.span);
  const value = evaluator.constant(set);
  if (typeof value === "object" && value.kind === "set") return value.elements;
  throw new EvaluationError(
    evaluationDiagnostic(
      "E521",
      { operator: "a quantifier", argument: printValue(value), wanted: "a set" },
      binding.set.span,
    ),
  );
}
