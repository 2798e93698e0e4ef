import { mayHave } from "../../../core/ir/effects.ts";
import type { Expr, Problem } from "../../../core/ir/ir.ts";
import { Interpreter } from "../../../frontend/value-flow/interpreter.ts";
import { abandonAfter } from "../../../runtime/index.ts";
import { AbstractState } from "./abstract-state.ts";
import { Closures } from "./closures.ts";
import { failureInputs } from "./failure-inputs.ts";
import { openConjuncts } from "./open-conjuncts.ts";
import { splitAction } from "./split-action.ts";

/** `Trace` of TLCExt reads all variables without naming them. */
const readsTrace = mayHave(["behaviour"]);

/**
 * Returns the variables that may influence a guard, a check, a constraint, a fairness condition, or whether an
 * assignment fails, directly or through assignments. The `observed` variables count as checked. A spec that is too large
 * for the analysis gives all variables.
 *
 * Two reachable states that agree on the cone have the same check results and errors, and action by action, their
 * successors agree on the cone again.
 */
export function coneOfInfluence(problem: Problem, observed: readonly number[] = []): ReadonlySet<number> {
  const all = problem.program.variables.map(({ id }) => id);
  const { program, next, checks } = problem;
  if ([next, ...checks.map(({ expr }) => expr)].some((e) => e !== null && readsTrace(program, e))) return new Set(all);
  return abandonAfter(Infinity, () => coneOf(problem, observed)) ?? new Set(all);
}

function coneOf(
  { program, init, next, checks, liveness, fairness }: Problem,
  observed: readonly number[],
): ReadonlySet<number> {
  const [closures, flows] = [new Closures(program), new Interpreter(program)];
  const split = (formulas: readonly (Expr | null)[], isInit: boolean) =>
    formulas.flatMap((formula) => (formula === null ? [] : [splitAction(formula, isInit, closures, flows)]));
  const actions = split([next, ...fairness], false);
  const state = new AbstractState([...split([init], true), ...actions], closures, flows);
  const assignments = actions.flatMap((action) => action.assignments);
  const conjuncts = [...checks, ...liveness].flatMap(({ expr }) => openConjuncts({ expr, scope: null }, state));
  const cone = new Set([
    ...observed,
    ...actions.flatMap(({ tested }) => [...tested]),
    ...[...actions.flatMap(({ guards }) => guards), ...conjuncts].flatMap((e) => [...closures.inputsOf(e).variables]),
    ...assignments.flatMap(({ value }) => [...(failureInputs(value, state) ?? [])]),
  ]);
  const byVariable = Map.groupBy(assignments, ({ variable }) => variable);
  for (const variable of cone)
    for (const { value } of byVariable.get(variable) ?? [])
      for (const input of closures.inputsOf(value).variables) cone.add(input);
  return cone;
}
