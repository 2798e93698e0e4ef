import { children } from "../../core/ir/children.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Expr, Problem } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";

const choosesState = (e: Argument): boolean =>
  e.kind === "enabled" || (e.kind === "builtin" && e.operator === "\\cdot");
const containsStateChoice = reaches(choosesState, children);

/**
 * Stops ENABLED and `\cdot` from changing constants.
 *
 * A constant that the configuration leaves open is modelled as a variable that Next keeps unchanged. But ENABLED and
 * `\cdot` choose a state of their own, in which that variable could have any value. So `kept`, the action that keeps
 * all such variables, is conjoined to their operands. That is only needed where `depends` says that the expression uses
 * such a variable, or where it has a free local, which might.
 */
export function keepingConstants(problem: Problem, kept: Expr, depends: (e: Expr) => boolean): Problem {
  const { program, init, next, checks, liveness, fairness, view, alias } = problem;
  const constrain = (action: Expr): Expr =>
    action.kind === "angle-action"
      ? { ...action, action: constrain(action.action) }
      : { kind: "and", items: [kept, action], span: action.span };
  const visit = (e: Expr): Expr => {
    if (!containsStateChoice(program, e)) return e;
    const inner = mapParts(e, visit);
    const needsConstraint = choosesState(e) && (freeLocals(e).size > 0 || depends(e));
    return needsConstraint ? mapParts(inner, constrain) : inner;
  };
  const visitNamed = <T extends { readonly expr: Expr }>(formula: T): T => ({ ...formula, expr: visit(formula.expr) });
  const definitions = program.definitions.map((d) =>
    containsStateChoice(program, d.body) ? { ...d, body: visit(d.body) } : d,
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
