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

/** Returns the condition that some choice of elements decides a quantifier, by making the body of \E true or that of \A
 *  false. It is meant for sets too large to enumerate: free inputs choose the elements and are then eliminated. Returns
 *  null if that takes too long, or if something may fail, because the order of the elements matters then. */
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
