import type { Expr, Program } from "../../core/ir/ir.ts";
import { close, type Part, unfoldFully } from "../../frontend/config/part.ts";

/** Returns F for a property `Fairness => F`, which is how a Quint spec assumes fairness; null for any other form.
 *  `Fairness` consists of WF and SF. */
export function conclusionOf(program: Program, property: Expr): Expr | null {
  const isFairness = (part: Part): boolean => {
    const { expr, frames } = unfoldFully(program, part);
    if (expr.kind === "and") return expr.items.every((item) => isFairness({ expr: item, frames }));
    if (expr.kind === "forall") return isFairness({ expr: expr.body, frames });
    return expr.kind === "temporal" && (expr.operator === "weak-fairness" || expr.operator === "strong-fairness");
  };
  const conclusionIn = (part: Part): Part | null => {
    const { expr, frames } = unfoldFully(program, part);
    if (expr.kind !== "builtin" || expr.operator !== "=>") return null;
    const [premise, rest] = expr.arguments;
    if (premise.kind === "lambda" || rest.kind === "lambda" || !isFairness({ expr: premise, frames })) return null;
    return conclusionIn({ expr: rest, frames }) ?? { expr: rest, frames };
  };
  const conclusion = conclusionIn({ expr: property, frames: [] });
  return conclusion && close(conclusion);
}
