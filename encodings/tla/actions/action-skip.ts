// The symbolic evaluation of actions when undefined values are skipped instead of reported; see NOTE(undefined values)
// in undefined-values.ts. An outcome is one branch through an action, and a failure is a guarded evaluation error.
import { groupGuards } from "../../../src/core/ir/group-guards.ts";
import type { Expr } from "../../../src/core/ir/ir.ts";
import { mentionedVariables } from "../../../src/core/ir/mentioned-variables.ts";
import { mentionsPrime } from "../../../src/core/ir/mentions-prime.ts";
import { testOfAssigned } from "./action-test.ts";
import { type ActionContext, at, passing, walkBranches } from "./action.ts";
import { pickable, pickElement } from "./pick-element.ts";
import { type Context, type Failure, derive, mayFail, Unsupported } from "../context.ts";
import type { Inputs, Outcome } from "./outcome.ts";
import { leadsTo } from "../see-through.ts";
import { mentionsVariable } from "../static.ts";
import type { Guarded, Sym } from "../values/sym.ts";
import { isUndefined, withoutFailing } from "../undefined-values.ts";

/** Returns the outcomes of the action `e`, as `explore` does for TLC's semantics. Here a failure ends only its own
 *  branch. A formula with nothing left to assign is a test, in which an operand may be undefined. */
export function skippingWalk(ax: ActionContext, e: Expr, start: Outcome): readonly Outcome[] {
  return withoutFailing(ax.cx, () => {
    if (hasAllValues(ax, e, start)) return passingTest(ax, e, start);
    if (e.kind !== "and") return walkBranches(ax, e, start);
    const items = groupGuards(e.items, (item) => !leadsTo(ax.cx, item, ax.init ? mentionsVariable : mentionsPrime));
    return walkBranches(ax, items.length === 1 ? e : { ...e, items }, start);
  });
}

/** Evaluates `e` as a test, and returns the outcome in which it passes. A test that needs a witness from a huge set has
 *  to branch instead. That is unsupported if an operand may be undefined, because one branch cannot mask the failure of
 *  another. */
function passingTest(ax: ActionContext, e: Expr, start: Outcome): readonly Outcome[] {
  const cx = at(ax, start);
  const test = testOfAssigned(cx, e);
  if (test !== null) return passing(ax, start, test);
  const failureCount = cx.failures.length;
  const outcomes = walkBranches(ax, e, start);
  if (mayFail(cx, cx.failures.slice(failureCount).filter(isUndefined)))
    throw new Unsupported("a guard that chooses from a very large set has an operand that may be undefined", e.span);
  return outcomes;
}

/** Whether all variables that `e` may assign already have values. In Init these are the ones it mentions; elsewhere
 *  they are all variables if it contains a prime. */
function hasAllValues(ax: ActionContext, e: Expr, { values }: Outcome): boolean {
  if (!values.includes(null)) return true;
  if (!ax.init) return !leadsTo(ax.cx, e, mentionsPrime);
  return !leadsTo(ax.cx, e, (program, part) => [...mentionedVariables(program, part)].some((v) => values[v] === null));
}

/** Like `pickElement`, for a choice in an action. Only the picked element is evaluated, so branches that need an
 *  undefined element cannot be distinguished from the others, and no branch is skipped. */
export function pickDefined(cx: Context, inputs: Inputs, e: Expr): Guarded<Sym> {
  if (cx.machine.program.skipsUndefined !== true || !pickable(cx, e, inputs)) return pickElement(cx, inputs, e);
  const failures: Failure[] = [];
  const picked = pickElement(derive(cx, { failures }), inputs, e);
  for (const failure of failures) cx.failures.push(isUndefined(failure) ? { ...failure, kind: "element" } : failure);
  return picked;
}
