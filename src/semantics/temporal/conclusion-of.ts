import type { Expr, Program } from "../../core/ir/ir.ts";
import { close, type Part, unfoldFully } from "../../frontend/config/part.ts";

/** Returns F and the premises of a property `Fairness => F`, which is how a Quint spec assumes fairness; null for any
 *  other form. `Fairness` consists of WF and SF. */
export function conclusionOf(program: Program, property: Expr): { premises: readonly Expr[]; expr: Expr } | null {
  const isFairness = (part: Part): boolean => {
    const { expr, frames } = unfoldFully(program, part);
    if (expr.kind === "and") return expr.items.every((item) => isFairness({ expr: item, frames }));
    if (expr.kind === "forall") return isFairness({ expr: expr.body, frames });
    return expr.kind === "temporal" && (expr.operator === "weak-fairness" || expr.operator === "strong-fairness");
  };
  const split = (part: Part): { premises: readonly Expr[]; expr: Expr } | null => {
    const { expr, frames } = unfoldFully(program, part);
    if (expr.kind !== "builtin" || expr.operator !== "=>") return null;
    const [premise, rest] = expr.arguments;
    if (premise.kind === "lambda" || rest.kind === "lambda" || !isFairness({ expr: premise, frames })) return null;
    const inner = split({ expr: rest, frames }) ?? { premises: [], expr: close({ expr: rest, frames }) };
    return { ...inner, premises: [close({ expr: premise, frames }), ...inner.premises] };
  };
  return split({ expr: property, frames: [] });
}
