import { invariant } from "../../base/invariant.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { budgetSpent, type CheckLimits } from "../../solver/solver.ts";
import {
  initialStep,
  type Machine,
  nextStep,
  type Step,
  expansionTargets,
  stateTargets,
  stepTargets,
  type Target,
} from "../../../encodings/tla/index.ts";
import type { Term } from "../../solver/term/term-table.ts";
import { kindOfProperty } from "../../semantics/verdict/verdict-words.ts";
import type { Assertions } from "../../../encodings/unrolling/assertions.ts";
import { NoAnswer, expanded } from "../../../encodings/unrolling/symbolic-states.ts";
import type { Counterexample } from "../../semantics/verdict/verdict.ts";

/** All behaviours of a spec of the length of a trace. */
export interface Unrolling {
  readonly steps: readonly Step[]; // steps[k].state is the state after k steps
  /** The step after the last state, where the error is about it. */
  readonly following: Step | null;
}

/** Unrolls a spec to the length of a counterexample; one step more, where that is about what follows the last state.
 *  Asserts that the steps up to the last state are taken, within the constraints. */
export function unroll(
  problem: Problem,
  machine: Machine,
  assertions: Assertions,
  verdict: Counterexample,
  limits: () => CheckLimits,
  onPhase?: (phase: string) => void,
): Unrolling {
  const { init, next } = problem;
  invariant(init !== null && next !== null, "a counterexample has an initial predicate and a next-state relation");
  const steps: Step[] = [];
  let step = initialStep(machine, init);
  for (let k = 0; ; k++) {
    assertions.assert(...step.inputs);
    if (k === verdict.trace.states.length) return { steps, following: step };
    const isLast = k === verdict.trace.states.length - 1;
    const expands = !isLast || looksAhead(verdict);
    steps.push(assertions.take(step, expands));
    const { state } = steps[k];
    machine.levels.set(state, k + 1);
    if (!expands) return { steps, following: null };
    if (!isLast) assertions.assert(expanded(machine, problem, state, steps[k - 1]?.state ?? null));
    throwAtLimit(limits());
    onPhase?.(`unrolling step ${k + 1} of ${verdict.trace.states.length - (looksAhead(verdict) ? 0 : 1)}`);
    step = nextStep(machine, next, state);
  }
}

/** Is the error about the steps from the last state? */
function looksAhead(verdict: Counterexample): boolean {
  return (
    verdict.kind === "deadlock" ||
    verdict.kind === "assert" ||
    (verdict.kind === "evaluation-error" && verdict.property === null)
  );
}

/** When a behaviour of the unrolling shows the error of the counterexample. */
export function badTerm(problem: Problem, machine: Machine, unrolling: Unrolling, verdict: Counterexample): Term {
  const { steps, following } = unrolling;
  const end = steps[steps.length - 1].state;
  const before = steps[steps.length - 2]?.state ?? end;
  const targets: Target[] = following === null ? [] : [...expansionTargets(machine, problem, following, false)];
  targets.push(
    ...stateTargets(machine, problem, end, steps.length === 1),
    ...(steps.length < 2 ? [] : stepTargets(machine, problem, before, end)),
  );
  const matching = targets.filter(({ claim }) => matches(claim, verdict));
  if (matching.length === 0) throw new NoAnswer("errors of this kind are not encoded for the solver"); // in a constraint
  return machine.m.terms.any(matching.map((t) => t.term));
}

function matches(claim: Target["claim"], verdict: Counterexample): boolean {
  switch (verdict.kind) {
    case "deadlock":
      return claim.kind === "deadlock";
    case "violated":
      return (
        claim.kind === "violated" && kindOfProperty(claim.check) === verdict.of && claim.check.name === verdict.property
      );
    case "evaluation-error":
      return claim.kind === "evaluation-error" && (claim.check?.name ?? null) === verdict.property;
    case "assert":
      return claim.kind === "evaluation-error";
  }
}

/** Throws `NoAnswer` if one of the limits is reached. */
export function throwAtLimit({ budget, workSeconds = Infinity }: CheckLimits): void {
  if (budget !== undefined && (budget.signal.aborted || budget.millisecondsLeft() <= 1))
    throw new NoAnswer("there was not enough time");
  if (workSeconds <= 0) throw new NoAnswer(budgetSpent.detail);
}
