import { call } from "../../core/ir/build.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { calledKey, keyOf, namedActions } from "../../eval/problem/named-actions.ts";
import { close, type Part, unfold } from "../../frontend/config/part.ts";
import type { Goal, Negation } from "./goal.ts";

/** Returns a goal for each named action: a step that satisfies it, with arguments that Next gives it. */
export function actionGoals({ program, next }: Problem): readonly Goal[] {
  if (next === null) return [];
  const actions = namedActions(program, next);
  const negations = new Map(actions.map((action): [string, Negation[]] => [keyOf(action), []]));
  const visit = ({ expr, frames }: Part): void => {
    const own = negations.get(calledKey(program, expr));
    const inner = expr.kind === "apply" ? unfold(program, { expr, frames }) : null;
    if (own !== undefined) own.push({ about: "step", expr: close({ expr: call("~", expr), frames }) });
    else if (inner !== null) visit(inner);
    else if (expr.kind === "exists")
      visit({ expr: expr.body, frames: [...frames, { kind: "forall", bindings: expr.bindings }] });
    else if (expr.kind === "or" || (expr.kind === "and" && expr.items.length === 1))
      for (const item of expr.items) visit({ expr: item, frames });
  };
  visit({ expr: next, frames: [] });
  return actions.map(({ name, span, isPartial }) => ({
    kind: "action",
    name,
    span,
    negations: negations.get(keyOf({ name, span })) ?? [],
    isPartial,
  }));
}
