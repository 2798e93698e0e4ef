import { children } from "../../core/ir/children.ts";
import type { Argument, Program, VariableId } from "../../core/ir/ir.ts";
import type { ActionReader, Scope, Scoped } from "./read-action.ts";

type Test = (e: Argument, scope: Scope | null) => boolean;

/**
 * Whether an equation for `target` reads a log, as in `x' = Log[line].x`: it indexes a constant by another variable or
 * by TLCGet. A trace spec conjoins such an equation with an action, to compare the logged value with the action's own.
 */
export function readsLog(program: Program, reader: ActionReader, equation: Scoped, target: VariableId): boolean {
  /** Whether `test` holds for a part of `e`, through names and parameters. A recursive operator is not entered. */
  const has = (e: Argument, scope: Scope | null, test: Test, open: readonly Argument[] = []): boolean => {
    if (open.includes(e)) return false;
    if (test(e, scope)) return true;
    const isNamed = e.kind === "let" || e.kind === "local" || e.kind === "apply-local" || e.kind === "apply";
    const isRecursive = e.kind === "apply" && program.definitions[e.definition].recursive;
    const body = isNamed && !isRecursive ? reader.unfold(e, scope) : null;
    if (body !== null) return has(body.expr, body.scope, test, [...open, e]);
    return children(e).some((child) => has(child, scope, test, open));
  };
  const isPosition: Test = (e) =>
    e.kind === "variable" ? e.variable !== target : e.kind === "builtin" && e.operator === "TLCGet";
  const isEntry: Test = (e, scope) =>
    e.kind === "select" && !has(e.function, scope, ({ kind }) => kind === "variable") && has(e, scope, isPosition);
  return has(equation.expr, equation.scope, isEntry);
}
