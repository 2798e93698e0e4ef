// Confirms a counterexample of the chained search with the explicit evaluator.
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import type { Trace, TraceState } from "../../core/trace/trace.ts";
import { equalValues } from "../../core/value/compare.ts";
import { isInfiniteValue } from "../../semantics/evaluator/evaluation-error.ts";
import {
  createLevelled,
  EvaluationError,
  isUnlistable,
  type Levelled,
  replay,
} from "../../semantics/evaluator/index.ts";
import { Judge } from "../../semantics/evaluator/judge.ts";
import type { Choices } from "../../semantics/evaluator/replay.ts";
import { confirm } from "../../semantics/verdict/confirm.ts";
import type { Counterexample } from "../../semantics/verdict/verdict.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";

/** A behaviour from a solver's model, with the error that it should end in. `chosen[i]` holds the choices that lead to
 *  state i. If Init or Next fails, a final entry holds the choices on which it does. */
export interface Candidate {
  readonly claim: Wrong;
  readonly states: readonly TraceState[];
  readonly chosen: readonly Choices[];
}

/** Returns the first error that the explicit evaluator meets along the candidate, without its stuttering steps. It may
 *  precede the claimed error, since the chain evaluates only one action in each state, and invariants only after a
 *  layer.
 *
 *  Returns null if the explicit evaluator cannot decide, or if it refutes a deadlock or an evaluation error: the chain
 *  over-approximates those. Throws `ReplayRefused` if it refutes a step or a violation. */
export function replayCandidate(problem: Problem, candidate: Candidate): Counterexample | null {
  const levelled = createLevelled(problem.program, { deadlock: problem.checkDeadlock });
  const { evaluator, atLevel } = levelled;
  const stutterFree = withoutStuttering(candidate);
  let { claim, states } = firstError(problem, levelled, stutterFree) ?? stutterFree;
  const trace = (): Trace => ({ variables: problem.program.variables.map(({ name }) => name), states });
  const replayed = (end: Wrong | null): ReturnType<typeof replay> =>
    replay(problem, evaluator, trace(), end, atLevel, stutterFree.chosen);
  const stepReplay = replayed(null);
  // `firstError` may have given up on Next before it reached the choices on which a step fails
  if (!stepReplay.ok && !stepReplay.undecided) [claim, states] = [nextFails, states.slice(0, stepReplay.step)];
  else if (claim.kind !== "violated" && !replayed(claim).ok) return null;
  const verdict = confirm(problem, trace(), claim, stutterFree.chosen, levelled);
  if (!("trace" in verdict)) return null; // an error of Init has an empty trace
  return verdict.kind === "evaluation-error" && !isSpecError(verdict) ? null : verdict;
}

const nextFails: Wrong = { kind: "evaluation-error", check: null };

/** Removes the stuttering steps. The last step stays if the claim is about it. */
function withoutStuttering({ claim, states, chosen }: Candidate): Candidate {
  const endsInStep = claim.kind !== "deadlock" && claim.check?.about === "step";
  const isKept = (_: unknown, i: number): boolean =>
    i === 0 ||
    i >= states.length - Number(endsInStep) ||
    states[i].values.some((value, v) => !equalValues(value, states[i - 1].values[v]));
  return { claim, states: states.filter(isKept), chosen: chosen.filter(isKept) };
}

/** Whether an evaluation error is a fault of the spec. A limit of the explicit evaluator is not, and must neither end
 *  the search nor hide a later violation. */
const isSpecError = ({ diagnostic }: { readonly diagnostic: Diagnostic }): boolean =>
  diagnostic.limit !== true && !isUnlistable(diagnostic) && !isInfiniteValue(diagnostic) && diagnostic.code !== "E522";

/** Evaluates the checks and all of Next in each state, as the explicit search would. Once Next is too costly to
 *  enumerate, only the checks are evaluated. */
function firstError(
  problem: Problem,
  { evaluator, atLevel }: Levelled,
  { states }: Candidate,
): Pick<Candidate, "claim" | "states"> | null {
  const judge = new Judge(problem, evaluator);
  const errors: Wrong[] = [];
  const recordError = (check: Check, error: EvaluationError | null): void => {
    if (error === null) errors.push({ kind: "violated", check });
    else if (isSpecError(error)) errors.push({ kind: "evaluation-error", check });
  };
  let { next } = problem;
  for (const [i, { values }] of states.entries()) {
    const before = i === 0 ? null : states[i - 1].values;
    // as in TLC, a state predicate sees the level of its state, and an action that of the state before
    atLevel(i + 1);
    let isWithin = judge.allowsState(values, recordError);
    atLevel(i);
    if (before !== null) isWithin &&= judge.allowsStep(before, values, recordError);
    atLevel(i + 1);
    judge.state(values, recordError);
    if (before === null) judge.initialState(values, recordError);
    atLevel(i);
    if (before !== null) judge.step(before, values, recordError);
    atLevel(i + 1);
    // the claim comes before an error of Next in the last state
    if (errors.length === 0 && isWithin && next !== null && i < states.length - 1) {
      const action = next;
      const fails = abandonAfter(tuning.chained.expansion, () => {
        try {
          evaluator.visitSuccessors(action, values, () => undefined);
          return false;
        } catch (error) {
          if (error instanceof EvaluationError) return isSpecError(error);
          throw error;
        }
      });
      if (fails === true) errors.push(nextFails);
      if (fails === undefined) next = null;
    }
    if (errors.length > 0) return { claim: errors[0], states: states.slice(0, i + 1) };
  }
  return null;
}
