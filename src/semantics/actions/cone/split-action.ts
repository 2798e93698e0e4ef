import type { Expr } from "../../../core/ir/ir.ts";
import { children } from "../../../core/ir/children.ts";
import type { Interpreter } from "../../../frontend/value-flow/interpreter.ts";
import type { Closure } from "../../../frontend/value-flow/scope.ts";
import { subactions } from "../assigned-variables.ts";
import type { Closures } from "./closures.ts";

/** `x' = e` or `x' \in S`; in Init, without the prime. */
export interface Assignment {
  readonly variable: number;
  readonly value: Closure;
  /** `value` is the set. */
  readonly isMember: boolean;
}

/** Init or an action, with its operators inlined. */
export interface SplitAction {
  readonly assignments: readonly Assignment[];
  /** Every part that is not an assignment, UNCHANGED or a connective; and the sets of all choices. */
  readonly guards: readonly Closure[];
  /** The variables that one step may assign twice. The second assignment is a test. */
  readonly tested: ReadonlySet<number>;
  /** The variables that a guard may assign, as a recursive action does. */
  readonly opaque: ReadonlySet<number>;
}

/** Splits a formula into assignments and guards. Whatever it does not recognize is a guard. */
export function splitAction(formula: Expr, isInit: boolean, closures: Closures, flows: Interpreter): SplitAction {
  const [assignments, guards]: [Assignment[], Closure[]] = [[], []];
  const [tested, opaque] = [new Set<number>(), new Set<number>()];
  const guard = (part: Closure, mayAssign = true): readonly number[] => {
    const { variables, isPrimed } = closures.inputsOf(part);
    if (mayAssign && (isInit || isPrimed)) for (const variable of variables) opaque.add(variable);
    guards.push(part);
    return [];
  };
  const unchanged = (part: Closure): readonly number[] => {
    const { expr, scope } = closures.resolve(part);
    if (expr.kind === "tuple") return expr.elements.flatMap((element) => unchanged({ expr: element, scope }));
    return expr.kind === "variable" ? [expr.variable] : guard(part);
  };
  const targetOf = (part: Closure, needsPrime: boolean): number | null => {
    const { expr, scope } = closures.resolve(part);
    if (needsPrime) return expr.kind === "prime" ? targetOf({ expr: expr.body, scope }, false) : null;
    return expr.kind === "variable" ? expr.variable : null;
  };
  /** Returns the variables that the part assigns. */
  const visit = (given: Closure): readonly number[] => {
    if (!isInit && !closures.inputsOf(given).isPrimed) return guard(given);
    const part = closures.resolve(given);
    const { expr, scope } = part;
    if (expr.kind === "unchanged") return unchanged({ expr: expr.body, scope });
    if (expr.kind === "temporal" && expr.operator.endsWith("fairness")) {
      const [subscript, action] = expr.arguments.map((one) => ({ expr: one, scope }));
      if (new Set(unchanged(subscript)).size < closures.program.variables.length) guard(subscript);
      visit(action);
      return [];
    }
    if (expr.kind === "builtin" && (expr.operator === "=" || expr.operator === "\\in")) {
      const [[left, value], isMember] = [closures.operandsOf(part), expr.operator === "\\in"];
      const variable = targetOf(left, !isInit);
      if (variable === null) return guard(part);
      assignments.push({ variable, value, isMember });
      if (isMember) guard(value, false);
      return [variable];
    }
    const actions = subactions(expr);
    if (actions.length === 0) return guard(part);
    const isQuantifier = expr.kind === "exists" || expr.kind === "forall";
    const others = isQuantifier ? expr.bindings.map(({ set }) => set) : children(expr);
    for (const other of others) if (other.kind !== "lambda" && !actions.includes(other)) guard({ expr: other, scope });
    const inside = isQuantifier ? flows.bind(expr.bindings, scope) : scope;
    const assigned = new Set<number>();
    for (const variable of actions.flatMap((action) => visit({ expr: action, scope: inside }))) {
      if (expr.kind === "forall" || (expr.kind === "and" && assigned.has(variable))) tested.add(variable);
      assigned.add(variable);
    }
    return [...assigned];
  };
  visit({ expr: formula, scope: null });
  return { assignments, guards, tested, opaque };
}
