// Encodes a quantifier over a set that is too large to enumerate, by quantifier elimination.
import type { Expr } from "../../../src/core/ir/ir.ts";
import { FALSE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { ageOf } from "../../../src/solver/term/younger.ts";
import { pickElement } from "../actions/pick-element.ts";
import { bindVariable } from "../bindings.ts";
import { type Context, derive, mayFail, under } from "../context.ts";
import { canEliminate, eliminate, instanceOf } from "../actions/eliminate.ts";
import { evaluateBool } from "../evaluate.ts";
import { Inputs } from "../actions/outcome.ts";

type Quantifier = Extract<Expr, { kind: "forall" | "exists" }>;

/** Returns the condition that some choice of elements decides a quantifier, by making the body of \E true or that of \A
 *  false. Fresh solver variables (`Inputs`) choose the elements, and are then eliminated. `test` encodes the body.
 *  `triesLargest` begins with the choice in which all inputs are true.
 *
 *  Returns null if the elimination takes too long, or if something may fail, because the order of the elements then
 *  decides which error TLC reports. */
export function someChoice(
  cx: Context,
  e: Quantifier,
  test = (inside: Context): Term => evaluateBool(inside, e.body),
  triesLargest = false,
): Term | null {
  const { terms } = cx.m;
  const age = ageOf(terms); // all variables made from here on are eliminated
  const inputs = new Inputs(cx.m);
  const isolated: Context = derive(cx, { failures: [] });
  // all sets are evaluated, also after an empty one
  const picked = e.bindings.map(({ set }) => pickElement(isolated, inputs, set));
  const areInSets = terms.all(picked.map((p) => p.guard));
  let inside = under(isolated, areInSets);
  if (inside === null) return mayFail(cx, isolated.failures) ? null : FALSE;
  for (const [i, { variable, set }] of e.bindings.entries())
    inside = bindVariable(inside, variable, picked[i].value, set.span);
  const body = test(inside);
  if (mayFail(cx, isolated.failures) || !canEliminate(cx.machine, inputs)) return null;
  const decides = terms.all([areInSets, e.kind === "exists" ? body : not(body)]);
  const choice = { conditions: [decides], constraints: inputs.constraints, inputs: inputs.made, age };
  const largest = triesLargest ? instanceOf(terms, choice, decides, () => true) : null;
  return eliminate(cx.machine, choice, largest ?? FALSE);
}
