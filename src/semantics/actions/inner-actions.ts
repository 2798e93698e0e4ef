import type { Expr, Program } from "../../core/ir/ir.ts";
import { actionTree } from "./action-tree.ts";
import { namedCalls } from "./name-calls.ts";

/** Returns the calls below a label that name a step in a trace, such as `Reserve` in `Reserve /\ UNCHANGED x`, with
 *  their names. */
export function innerActions(program: Program, next: Expr): ReadonlyMap<Expr, string> {
  const named = [...namedCalls(actionTree(program, next)).values()];
  return new Map(named.filter(({ call }) => !call.isOpen).map(({ call, name }) => [call.expr, name]));
}
