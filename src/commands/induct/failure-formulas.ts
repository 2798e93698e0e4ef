import { remember } from "../../base/remember.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { decodability } from "../../engines/shared/cross-check/index.ts";
import {
  type Machine,
  predicate,
  restrictions,
  sideMachine,
  type StateSym,
  type Step,
  stepFails,
} from "../../../encodings/tla/index.ts";
import { holdsIn } from "../../../encodings/unrolling/holds-in.ts";
import { isInfinite } from "../../proofs/induction/candidate-states.ts";
import type { EncodedStep } from "../../proofs/induction/encoded-step.ts";
import { columnOf } from "../../proofs/induction/induction.ts";
import { evaluable, nextIsEvaluable, type Question } from "../../proofs/induction/obligation.ts";
import { stepRequest } from "../../proofs/induction/step-request.ts";
import { tuning } from "../../runtime/index.ts";
import { FALSE, not, type Term } from "../../solver/term/term-table.ts";
import type { AdviceInputs } from "./explain-failure.ts";
import { unlessUnsupported } from "../../proofs/inference/unless-unsupported.ts";
import { isProperty } from "../../proofs/induction/is-property.ts";

/** The step of an induction, as the search for lemmas needs it. The functions throw `Unsupported`. */
export interface FailureFormulas {
  readonly machine: Machine;
  /** An arbitrary state, and the condition that it satisfies the candidate. */
  readonly state: StateSym;
  readonly hypothesis: Term;
  /** The step from it, and the condition that it is taken within the constraints. */
  readonly step: Step;
  readonly isTaken: Term;
  /** Return the condition that a predicate holds in that state, and in the next. */
  readonly before: (e: Expr) => Term;
  readonly after: (e: Expr) => Term;
  /** Returns the condition that an obligation fails from that state. */
  readonly fails: (question: Question) => Term;
  /** Whether a query without integers covers all states and steps. */
  readonly isExact: () => boolean;
}

/** Borrows the step of the induction; undefined if there is none. Further predicates are encoded by a machine of their
 *  own, so that the obligations learn nothing from them. All encoding ends once it `isOverdue`. */
export function failureFormulas(inputs: AdviceInputs, isOverdue: () => boolean): FailureFormulas | undefined {
  const { problem, candidate, constantInit, safety, properties } = inputs.task;
  // with fewer elements, any lemma that demands a further message would seem to suffice
  const size = Math.max(inputs.settings.size ?? 0, tuning.integerProofs.size);
  const options = {
    ...inputs.settings,
    size,
    candidate,
    safety,
    properties,
    triesAll: true,
    ...(constantInit && { constantInit }),
  };
  const formulasWith = (unwinding: number): FailureFormulas | undefined => {
    const request = stepRequest(problem, options, { unfoldings: Infinity, unwinding });
    const step = inputs.steps.borrow({ ...request, machine: { ...request.machine, isOverdue } });
    const limits = { ...step.machine.limits, unwinding: size };
    const machine = { ...sideMachine(step.machine, isOverdue), limits };
    return unlessUnsupported(() => formulasOf(inputs, step, machine));
  };
  return formulasWith(0) ?? (isOverdue() ? undefined : formulasWith(size));
}

function formulasOf(
  { task: { problem } }: AdviceInputs,
  encoded: EncodedStep,
  machine: Machine,
): FailureFormulas | undefined {
  const { terms } = machine.m;
  const { step: typed, holds } = encoded.states();
  const { state } = typed;
  if (typed.taken === FALSE || !state.every(decodability(machine))) return undefined;
  const step = encoded.next();
  const ofState = restrictions(machine, problem, state, null);
  const ofStep = restrictions(machine, problem, state, step.state);
  const isExpanded = terms.all([...ofState.holds, ...step.inputs]);
  const isTaken = terms.all([isExpanded, step.taken, not(stepFails(machine, step))]);
  const isWithin = terms.all(ofStep.holds);
  const before = remember((e: Expr) => holdsIn(machine, e, state));
  const after = remember((e: Expr) => holdsIn(machine, e, step.state));
  const fails = ({ kind, conjunct, action }: Question): Term => {
    if (conjunct.name === nextIsEvaluable) return terms.and(isExpanded, stepFails(machine, step));
    if (conjunct.name.endsWith(evaluable(""))) {
      const errors = ({ targets }: typeof ofState): Term => terms.any(targets.map(({ term }) => term));
      return terms.or(errors(ofState), terms.and(isTaken, errors(ofStep)));
    }
    if (kind === "safety") return not(before(conjunct.expr));
    // the name of a step outside an ACTION_CONSTRAINT starts with a negation
    if (action?.startsWith("~") === true) return terms.all([isTaken, not(isWithin), not(after(conjunct.expr))]);
    const others = step.labels.filter(({ value }) => columnOf(value) !== action).map(({ guard }) => guard);
    const own = step.labels.filter(({ value }) => columnOf(value) === action).map(({ guard }) => guard);
    const isOwn = action === "Next" ? terms.or(terms.any(own), not(terms.any(others))) : terms.any(own);
    if (isProperty(conjunct)) {
      const property = predicate(machine, conjunct.expr, state, step.state);
      return terms.all([isExpanded, step.taken, isOwn, terms.or(property.fails, not(property.holds))]);
    }
    return terms.all([isExpanded, step.taken, isWithin, isOwn, not(after(conjunct.expr))]);
  };
  return {
    ...{ machine, state, step, before, after, fails },
    hypothesis: terms.all([...typed.inputs, typed.taken, ...holds]),
    isTaken: terms.and(isTaken, isWithin),
    isExact: () =>
      encoded.machine.omissions.length + machine.omissions.length + terms.integers.variables === 0 &&
      encoded.machine.strings?.chosenAt == null &&
      !step.failures.some(isInfinite),
  };
}
