import { children } from "../../core/ir/children.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Expr, Problem } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";

const isComposition = (e: Argument): boolean => e.kind === "builtin" && e.operator === "\\cdot";
const choosesState = reaches((e) => e.kind === "enabled" || isComposition(e), children);

/** ENABLED and `\cdot` choose a state of their own, in which a variable that stands for a constant could have any
 *  value. Returns the problem with `kept` conjoined to each such action that `depends` on one, or may do so through a
 *  parameter. */
export function keepingConstants(problem: Problem, kept: Expr, depends: (e: Expr) => boolean): Problem {
  const { program, init, next, checks, liveness, fairness, view, alias } = problem;
  const constrain = (action: Expr): Expr =>
    action.kind === "angle-action"
      ? { ...action, action: constrain(action.action) }
      : { kind: "and", items: [kept, action], span: action.span };
  const visit = (e: Expr): Expr => {
    if (!choosesState(program, e)) return e;
    const inner = mapParts(e, visit);
    if ((e.kind !== "enabled" && !isComposition(e)) || (freeLocals(e).size === 0 && !depends(e))) return inner;
    return mapParts(inner, constrain);
  };
  const visitNamed = <T extends { readonly expr: Expr }>(formula: T): T => ({ ...formula, expr: visit(formula.expr) });
  const definitions = program.definitions.map((d) =>
    choosesState(program, d.body) ? { ...d, body: visit(d.body) } : d,
  );
  return {
    ...problem,
    program: { ...program, definitions },
    init: init && visit(init),
    next: next && visit(next),
    checks: checks.map(visitNamed),
    liveness: liveness.map(visitNamed),
    fairness: fairness.map(visit),
    view: view && visitNamed(view),
    alias: alias && visitNamed(alias),
  };
}
