import { invariant } from "../../base/invariant.ts";
import type { Problem } from "../../core/ir/ir.ts";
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
} from "../../../encodings/tla/index.ts";
import { not, type Term } from "../../solver/term/term-table.ts";

/** A symbolic state, and the condition under which its values are valid. */
export interface States {
  readonly state: StateSym;
  readonly when: Term;
}

/** Init, and one step from any state of a type invariant, as quantifier-free formulas with unbounded integers. */
export interface IntegerSystem {
  readonly machine: Machine;
  readonly initial: States;
  readonly current: States;
  /** Implies `current.when`, and the constraints of the problem. */
  readonly next: States;
  /** An error in Init, or in an initial state. */
  readonly badInitially: Term;
  /** An error in the current state, or in a step from it. Implies `current.when`. */
  readonly bad: Term;
  /** `bad` omits deadlock, because that needs a quantifier over a choice. */
  readonly omitsDeadlock: boolean;
}

/**
 * Encodes Init, one step, and their errors. `typed` generates an arbitrary state of the type invariant, and `holds` are
 * further conditions on that state. A target is a condition under which some check fails. Throws `Unsupported` if the
 * spec cannot be encoded.
 */
export function integerSystem(machine: Machine, problem: Problem, typed: Step, holds: readonly Term[]): IntegerSystem {
  invariant(problem.init !== null && problem.next !== null, "there is an initial predicate and a next-state relation");
  const { terms } = machine.m;
  const anyTarget = (targets: readonly Target[]): Term => terms.any(targets.map(({ term }) => term));
  const succeeds = (step: Step): Term => terms.all([...step.inputs, step.taken, not(stepFails(machine, step))]);
  const first = initialStep(machine, problem.init);
  const { state } = typed;
  const when = terms.all([...typed.inputs, typed.taken, ...holds]);
  const step = nextStep(machine, problem.next, state);
  const stateRestrictions = restrictions(machine, problem, state, null);
  const stepRestrictions = restrictions(machine, problem, state, step.state);
  // the errors of expanding a state: a failure in Next, or a deadlock
  const expansion = expansionTargets(machine, problem, step, false);
  const decidable = expansion.filter(({ claim }) => claim.kind !== "deadlock" || claim.doubtful !== true);
  const badStep = terms.or(
    anyTarget([...stepRestrictions.targets, ...stepTargets(machine, problem, state, step.state)]),
    // a state after a step outside an ACTION_CONSTRAINT is checked, but not expanded
    terms.and(not(terms.all(stepRestrictions.holds)), anyTarget(stateTargets(machine, problem, step.state, false))),
  );
  const bad = terms.or(
    anyTarget([...stateRestrictions.targets, ...stateTargets(machine, problem, state, false)]),
    terms.all([
      ...stateRestrictions.holds,
      ...step.inputs,
      terms.or(anyTarget(decidable), terms.and(step.taken, badStep)),
    ]),
  );
  const badFirst = terms.and(first.taken, anyTarget(stateTargets(machine, problem, first.state, true)));
  return {
    machine,
    initial: { state: first.state, when: succeeds(first) },
    current: { state, when },
    next: {
      state: step.state,
      when: terms.all([when, succeeds(step), ...stateRestrictions.holds, ...stepRestrictions.holds]),
    },
    badInitially: terms.all([...first.inputs, terms.or(stepFails(machine, first), badFirst)]),
    bad: terms.and(when, bad),
    omitsDeadlock: decidable.length < expansion.length,
  };
}
