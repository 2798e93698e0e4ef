import type { Expr } from "../../core/ir/ir.ts";
import { FALSE, type Term, not } from "../../solver/term/term-table.ts";
import { ageOf } from "../../solver/term/younger.ts";
import { pickElement } from "./action.ts";
import { bindVariable } from "./bindings.ts";
import { type Context, mayFail, under } from "./context.ts";
import { canEliminate, eliminate } from "./eliminate.ts";
import { evaluateBool } from "./evaluate.ts";
import { Inputs } from "./outcome.ts";

type Quantifier = Extract<Expr, { kind: "forall" | "exists" }>;

/** When some choice of elements decides a quantifier: makes the body of \E true, or that of \A false. Free inputs choose,
 *  and are eliminated. For sets that are too large to be gone through. Null where that takes too long, and where
 *  something may fail: then it matters which element comes first. */
export function someChoice(
  cx: Context,
  e: Quantifier,
  test = (inside: Context): Term => evaluateBool(inside, e.body),
): Term | null {
  const { terms } = cx.m;
  const age = ageOf(terms);
  const inputs = new Inputs(cx.m);
  const outside: Context = { ...cx, failures: [] };
  // all sets are evaluated, also after an empty one
  const picked = e.bindings.map(({ set }) => pickElement(outside, inputs, set));
  const chosen = terms.all(picked.map((p) => p.guard));
  let inside = under(outside, chosen);
  if (inside === null) return mayFail(cx, outside.failures) ? null : FALSE;
  for (const [i, { variable, set }] of e.bindings.entries())
    inside = bindVariable(inside, variable, picked[i].value, set.span);
  const body = test(inside);
  if (mayFail(cx, outside.failures) || !canEliminate(cx.machine, inputs)) return null;
  const decides = terms.all([chosen, e.kind === "exists" ? body : not(body)]);
  return eliminate(cx.machine, {
    conditions: [decides],
    constraints: inputs.constraints,
    inputs: inputs.made,
    age,
  });
}
