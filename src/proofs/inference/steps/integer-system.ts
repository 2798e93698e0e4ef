import { invariant } from "../../../base/invariant.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Wrong } from "../../../core/ir/wrong.ts";
import {
  expansionTargets,
  initialStep,
  type Machine,
  nextStep,
  restrictions,
  type StateSym,
  type Step,
  stateTargets,
  stepFails,
  stepTargets,
  type Target,
} from "../../../../encodings/tla/index.ts";
import { FALSE, not, type Term } from "../../../solver/term/term-table.ts";

/** A symbolic state, and the condition under which its values are valid. */
export interface States {
  readonly state: StateSym;
  readonly when: Term;
}

/** Init, and one step from any state of a type invariant, as quantifier-free formulas with unbounded integers. */
export interface IntegerSystem extends Errors {
  readonly machine: Machine;
  readonly initial: States;
  readonly current: States;
  /** Implies `current.when`, and the constraints of the problem. */
  readonly next: States;
  /** The steps that generate these three. */
  readonly steps: Readonly<Record<"initial" | "current" | "next", Step>>;
}

/** The conditions under which the checks of a problem fail in a system. */
export interface Errors {
  /** An error in Init, or in an initial state. */
  readonly badInitially: Term;
  /** An error in the current state, or in a step from it. Implies `current.when`. */
  readonly bad: Term;
  /** Returns the part of `bad` that has the wanted claims. */
  readonly badIf: (isWanted: (claim: Wrong) => boolean) => Term;
  /** `bad` omits deadlock, because that needs a quantifier over a choice. */
  readonly omitsDeadlock: boolean;
}

/**
 * Encodes Init, one step, and their errors. `typed` generates an arbitrary state of the type invariant, and `holds` are
 * further conditions on that state. `encoded` is the step from it, if the machine has one already. Throws `Unsupported`
 * if the spec cannot be encoded.
 */
export function integerSystem(
  machine: Machine,
  problem: Problem,
  typed: Step,
  holds: readonly Term[],
  encoded?: Step,
): IntegerSystem {
  invariant(problem.init !== null && problem.next !== null, "there is an initial predicate and a next-state relation");
  const { terms } = machine.m;
  const succeeds = (step: Step): Term => terms.all([...step.inputs, step.taken, not(stepFails(machine, step))]);
  const first = initialStep(machine, problem.init);
  const { state } = typed;
  const when = terms.all([...typed.inputs, typed.taken, ...holds]);
  const step = encoded ?? nextStep(machine, problem.next, state);
  const steps = { initial: first, current: typed, next: step };
  const limits = {
    state: restrictions(machine, problem, state, null),
    step: restrictions(machine, problem, state, step.state),
  };
  const errors = errorsIn({ machine, steps, current: { state, when } }, problem, limits);
  return {
    ...{ machine, steps, ...errors },
    initial: { state: first.state, when: succeeds(first) },
    current: { state, when },
    next: { state: step.state, when: terms.all([when, succeeds(step), ...limits.state.holds, ...limits.step.holds]) },
  };
}

/** Returns the system with the errors of another problem, which differs only in its required checks. */
export function withErrorsOf(system: IntegerSystem, problem: Problem): IntegerSystem {
  const { machine, current, next } = system;
  const [state, step] = [null, next.state].map((after) => restrictions(machine, problem, current.state, after));
  return { ...system, ...errorsIn(system, problem, { state, step }) };
}

/** A target is a condition under which some check fails. */
function errorsIn(
  { machine, steps, current: { state, when } }: Pick<IntegerSystem, "machine" | "steps" | "current">,
  problem: Problem,
  limits: Readonly<Record<"state" | "step", ReturnType<typeof restrictions>>>,
): Errors {
  const { terms } = machine.m;
  const { initial: first, next: step } = steps;
  // the errors of expanding a state: a failure in Next, or a deadlock
  const expansion = expansionTargets(machine, problem, step, false);
  const decidable = expansion.filter(({ claim }) => claim.kind !== "deadlock" || claim.doubtful !== true);
  const ofStep = [...limits.step.targets, ...stepTargets(machine, problem, state, step.state)];
  // a state after a step outside an ACTION_CONSTRAINT is checked, but not expanded
  const isOutside = not(terms.all(limits.step.holds));
  const outside = isOutside === FALSE ? [] : stateTargets(machine, problem, step.state, false);
  const ofState = [...limits.state.targets, ...stateTargets(machine, problem, state, false)];
  const badIf: Errors["badIf"] = (isWanted) => {
    const any = (targets: readonly Target[]): Term =>
      terms.any(targets.filter(({ claim }) => isWanted(claim)).map(({ term }) => term));
    const badStep = terms.or(any(ofStep), terms.and(isOutside, any(outside)));
    const expanded = [...limits.state.holds, ...step.inputs, terms.or(any(decidable), terms.and(step.taken, badStep))];
    return terms.and(when, terms.or(any(ofState), terms.all(expanded)));
  };
  const ofFirst = stateTargets(machine, problem, first.state, true).map(({ term }) => term);
  const badFirst = terms.and(first.taken, terms.any(ofFirst));
  return {
    badInitially: terms.all([...first.inputs, terms.or(stepFails(machine, first), badFirst)]),
    bad: badIf(() => true),
    badIf,
    omitsDeadlock: decidable.length < expansion.length,
  };
}
