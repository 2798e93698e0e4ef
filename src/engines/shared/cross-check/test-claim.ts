import { EvaluationError, isUndefinedValue } from "../../../semantics/evaluator/index.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Check, NamedExpr, Problem } from "../../../core/ir/ir.ts";
import type { Trace } from "../../../core/trace/trace.ts";
import { keyOf } from "../../../semantics/actions/index.ts";
import type { Untaken } from "../../../semantics/verdict/untaken.ts";
import { Disagreement } from "./disagreement.ts";
import { Probe } from "./probe.ts";
import type { Walk } from "./probe-walk.ts";
import { type Sample, statesWithin } from "./sample.ts";
import { testLassos } from "./test-lassos.ts";

/** The claims of a "no error" result, beyond the safety checks of its problem. */
export interface Claim {
  /** Temporal properties that hold, by name. */
  readonly temporal?: readonly string[] | undefined;
  /** Actions that are never taken. */
  readonly untaken?: readonly Untaken[] | undefined;
  /** No behaviour has more steps. */
  readonly maxSteps?: number;
  /** False: the temporal properties hold only of lassos that a step of Next closes. */
  readonly stutters?: boolean | undefined;
  /** True: undefined values are not errors, since the checks hold for each choice of them. */
  readonly allowsUndefined?: boolean;
}

/**
 * Throws `Disagreement` if a sampled behaviour has an error that the problem checks for, or contradicts the claim.
 * Returns the number of states that were compared, which leaves out those in which no check could be evaluated.
 *
 * Precondition: no walk is longer than the bound of the result.
 */
export function testClaim(problem: Problem, sample: Sample, claim: Claim): number {
  const { temporal = [], untaken = [], maxSteps = Infinity, stutters = true, allowsUndefined = false } = claim;
  const isAllowed = ({ diagnostic }: EvaluationError): boolean => allowsUndefined && isUndefinedValue(diagnostic);
  const probe = new Probe(problem);
  let compared = 0;
  for (const walk of sample.walks) {
    compared += testChecks(probe, checksOf(problem, "required"), walk, isAllowed);
    if (walk.end instanceof EvaluationError && !isAllowed(walk.end)) throw new Disagreement(walk.end.message, walk);
    if (walk.end === "deadlock" && problem.checkDeadlock) throw new Disagreement("a deadlock is reachable", walk);
    if (walk.states.length - 1 > maxSteps)
      throw new Disagreement("a behaviour is longer than the complete search allows", walk);
    for (const action of untaken) testUntaken(action, walk);
  }
  for (const property of problem.liveness)
    if (temporal.includes(property.name)) testLassos(problem, sample, property, stutters);
  return compared;
}

/** Throws `Disagreement` if an inductive invariant is false in a sampled state within the constraints. Returns
 *  the number of states in which it could be evaluated. */
export function testInvariant(problem: Problem, sample: Sample, invariant: NamedExpr): number {
  const probe = new Probe(problem);
  const check: Check = { ...invariant, role: "required", about: "state" };
  return sample.walks.reduce(
    (sum, walk) => sum + testChecks(probe, [check], { ...walk, states: statesWithin(walk) }),
    0,
  );
}

/** Throws `Disagreement` if an assumption evaluates to FALSE within the budget of the cross-check. */
export function testAssumptions(problem: Problem): void {
  const probe = new Probe(problem);
  const { evaluator } = probe.levelled;
  for (const { name, expr } of problem.program.assumptions)
    if (probe.attempt(expr, () => evaluator.constant(expr)) === false)
      throw new Disagreement(`${name} is false at a claimed size`, { variables: [], states: [] });
}

/** Returns the number of states in which some check could be evaluated, or none applies. */
function testChecks(
  probe: Probe,
  checks: readonly Check[],
  { variables, states }: Trace,
  isAllowed = (_: EvaluationError): boolean => false,
): number {
  let compared = 0;
  for (const [i, { values }] of states.entries()) {
    // no step leads to the first state, and only the first state is initial
    const applicable = checks.filter(({ about }) => about !== (i === 0 ? "step" : "initial state"));
    let isCompared = applicable.length === 0;
    for (const check of applicable) {
      const truth =
        check.about === "step"
          ? probe.truth(check, i, states[i - 1].values, values)
          : probe.truth(check, i + 1, values);
      isCompared ||= truth === true;
      if (truth === true || truth === undefined || (truth !== false && isAllowed(truth))) continue;
      const reason = truth === false ? `${check.name} is violated` : `in ${check.name}, ${truth.message}`;
      throw new Disagreement(reason, { variables, states: states.slice(0, i + 1) });
    }
    if (isCompared) compared++;
  }
  return compared;
}

/** Throws `Disagreement` if the walk takes the action, within the steps in which it is claimed to be never taken. */
function testUntaken(action: Untaken, walk: Walk): void {
  const step = statesWithin(walk).findIndex((s) => s.action !== null && keyOf(s.action) === keyOf(action));
  if (step >= 0 && step <= (action.steps ?? Infinity)) throw new Disagreement(`${action.name} is taken`, walk);
}
