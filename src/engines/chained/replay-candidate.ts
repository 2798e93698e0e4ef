import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import type { Trace, TraceState } from "../../core/trace/trace.ts";
import { equalValues } from "../../core/value/compare.ts";
import { isInfiniteValue } from "../../eval/explicit/evaluation-error.ts";
import { createLevelled, EvaluationError, isUnlistable, type Levelled, replay } from "../../eval/explicit/index.ts";
import { Judge } from "../../eval/explicit/judge.ts";
import type { Choices } from "../../eval/explicit/replay.ts";
import { confirm } from "../../eval/verdict/confirm.ts";
import type { Counterexample } from "../../eval/verdict/verdict.ts";
import { metered, ticksPerSecond, tuning } from "../../runtime/index.ts";

/** A behaviour from a solver's model, with the error that it should end in. `chosen[i]` are the choices that lead to
 *  state i; one more are those on which Init or Next fails. */
export interface Candidate {
  readonly claim: Wrong;
  readonly states: readonly TraceState[];
  readonly chosen: readonly Choices[];
}

/** Returns the first error that the explicit evaluator meets along the candidate, without its stuttering steps. That may
 *  precede the claimed one, since the chain evaluates only one action in each state, and invariants only after a layer.
 *  Returns null if the explicit evaluator cannot tell, or refutes a deadlock or an evaluation error: both are encoded
 *  action by action, which over-approximates them. Throws `ReplayRefused` if it refutes a step or a violation. */
export function replayCandidate(problem: Problem, candidate: Candidate): Counterexample | null {
  const levelled = createLevelled(problem.program, { deadlock: problem.checkDeadlock });
  const { evaluator, atLevel } = levelled;
  const moving = withoutStuttering(candidate);
  let { claim, states } = firstError(problem, levelled, moving) ?? moving;
  const trace = (): Trace => ({ variables: problem.program.variables.map(({ name }) => name), states });
  const replayed = (end: Wrong | null): ReturnType<typeof replay> =>
    replay(problem, evaluator, trace(), end, atLevel, moving.chosen);
  const steps = replayed(null);
  // the search for an error of Next may have ended before these choices
  if (!steps.ok && !steps.undecided) [claim, states] = [nextFails, states.slice(0, steps.step)];
  else if (claim.kind !== "violated" && !replayed(claim).ok) return null;
  const verdict = confirm(problem, trace(), claim, moving.chosen, levelled);
  if (!("trace" in verdict)) return null; // an error of Init has an empty trace
  return verdict.kind === "evaluation-error" && !isOfSpec(verdict) ? null : verdict;
}

const nextFails: Wrong = { kind: "evaluation-error", check: null };

/** The last step stays if the claim is about it. */
function withoutStuttering({ claim, states, chosen }: Candidate): Candidate {
  const endsInStep = claim.kind !== "deadlock" && claim.check?.about === "step";
  const isKept = (_: unknown, i: number): boolean =>
    i === 0 ||
    i >= states.length - Number(endsInStep) ||
    states[i].values.some((value, v) => !equalValues(value, states[i - 1].values[v]));
  return { claim, states: states.filter(isKept), chosen: chosen.filter(isKept) };
}

/** False for a limit of the explicit evaluator, which must not end the search or hide a later violation. */
const isOfSpec = ({ diagnostic: d }: { readonly diagnostic: Diagnostic }): boolean =>
  d.limit !== true && !isUnlistable(d) && !isInfiniteValue(d) && d.code !== "E522";

/** Evaluates the checks and all of Next in each state, as the explicit search would. Once Next is too costly to
 *  enumerate, only the checks are evaluated. */
function firstError(
  problem: Problem,
  { evaluator, atLevel }: Levelled,
  { states }: Candidate,
): Pick<Candidate, "claim" | "states"> | null {
  const judge = new Judge(problem, evaluator);
  const errors: Wrong[] = [];
  const tell = (check: Check, error: EvaluationError | null): void => {
    if (error === null) errors.push({ kind: "violated", check });
    else if (isOfSpec(error)) errors.push({ kind: "evaluation-error", check });
  };
  let { next } = problem;
  for (const [i, { values }] of states.entries()) {
    const before = i === 0 ? null : states[i - 1].values;
    atLevel(i + 1);
    let isWithin = judge.allowsState(values, tell);
    atLevel(i);
    if (before !== null) isWithin &&= judge.allowsStep(before, values, tell);
    atLevel(i + 1);
    judge.state(values, tell);
    if (before === null) judge.initialState(values, tell);
    atLevel(i);
    if (before !== null) judge.step(before, values, tell);
    atLevel(i + 1);
    // the claim comes before an error of Next in the last state
    if (errors.length === 0 && isWithin && next !== null && i < states.length - 1) {
      const action = next;
      const fails = metered(tuning.chained.expansion * ticksPerSecond, () => {
        try {
          evaluator.visitSuccessors(action, values, () => undefined);
          return false;
        } catch (error) {
          if (error instanceof EvaluationError) return isOfSpec(error);
          throw error;
        }
      }).result;
      if (fails === true) errors.push(nextFails);
      if (fails === undefined) next = null;
    }
    if (errors.length > 0) return { claim: errors[0], states: states.slice(0, i + 1) };
  }
  return null;
}
