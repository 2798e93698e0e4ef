import {
  createLevelled,
  createMidway,
  type Evaluator,
  EvaluationError,
  evaluationDiagnostic,
  type Successor,
} from "../../semantics/evaluator/index.ts";
import { maxSetSize } from "../../semantics/evaluator/runtime/lazy.ts";
import { actionOfStep } from "../../semantics/problem/action-of-step.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type ActionLabel, type Trace, type TraceState, unrolled } from "../../core/trace/index.ts";
import { equalValues, type Value } from "../../core/value/index.ts";
import { errorVerdict } from "../../semantics/verdict/error-verdict.ts";
import { limitVerdict } from "../../semantics/verdict/limit-verdict.ts";
import { replayTrace, type TraceReplay, type Violation } from "../../semantics/replay/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { hiddenInput } from "../../engines/shared/states/hidden-input.ts";
import { type Counterexample, unknownVerdict, type Verdict } from "../../semantics/verdict/verdict.ts";
import { witnessesOfStep } from "./scene.ts";
import { witnessedSuccessors } from "./witnessed-successors.ts";

/** What a trace of the spec shows: the first error in it, with the trace up to there and its steps named; null for
 *  none. A trace that is not one of the spec's is returned as the replay says. */
export type TraceVerdict =
  | { readonly kind: "error"; readonly verdict: Counterexample }
  | { readonly kind: "fine" }
  /** A limit of Talus kept a property or Next from having a value, and nothing else is wrong. */
  | { readonly kind: "unknown"; readonly verdict: Verdict }
  | { readonly kind: "refused"; readonly replay: Exclude<TraceReplay, { kind: "accepted" }> };

/** Judges a trace with the explicit evaluator, as TLC would judge its states in their order. */
export function verdictOfTrace(problem: Problem, trace: Trace): TraceVerdict {
  const replay = replayTrace(problem, trace);
  if (replay.kind !== "accepted") return { kind: "refused", replay };
  const { evaluator, atLevel } = createMidway(problem.program);
  const named = withActions(problem, trace, { evaluator, atLevel });
  const wrong = replay.violations.filter((v) => v.diagnostic?.limit !== true);
  const [live] = wrong.filter((v) => v.of === "liveness");
  const first = wrong
    .filter((v) => v.of !== "liveness")
    .reduce<Violation | null>((a, b) => (a === null || b.state < a.state ? b : a), null);
  if (first !== null) {
    const { variables, hypothesis } = named;
    const states = unrolled(named).states.slice(0, first.state + 1);
    const upTo: Trace = { variables, states, ...(hypothesis && { hypothesis }) };
    const { of, property, check, diagnostic } = first;
    if (diagnostic === null)
      return { kind: "error", verdict: { kind: "violated", of, property, conjunct: null, trace: upTo } };
    const verdict = errorVerdict(check, diagnostic, upTo);
    return verdict.kind === "unknown" ? { kind: "unknown", verdict } : { kind: "error", verdict };
  }
  if (live !== undefined)
    return {
      kind: "error",
      verdict: { kind: "violated", of: "liveness", property: live.property, conjunct: null, trace: named },
    };
  atLevel(trace.states.length);
  const end = atEnd(problem, evaluator, named);
  if (end !== null && end.kind !== "unknown") return { kind: "error", verdict: end };
  const limit = replay.violations.find((v) => v.diagnostic?.limit === true) ?? null;
  const unknown = limit?.diagnostic
    ? limitVerdict(limit.diagnostic, limit.state - 1, `${limit.property} was not checked: `)
    : (end ?? unrecordedInput(problem));
  return unknown === null ? { kind: "fine" } : { kind: "unknown", verdict: unknown };
}

/** The `unknown` for properties that hold in this replay, but read an input that may have been another in the search. */
function unrecordedInput(problem: Problem): Verdict | null {
  const checks = checksOf(problem, "required");
  const input = hiddenInput({ ...problem, init: null, next: null, view: null, fairness: [], checks }, true);
  return input === null ? null : unknownVerdict(`a property depends on ${input}, which a trace does not record`);
}

/** Gives the steps of a saved trace their actions. A step that the spec does not allow gets none. */
export function withActions(
  problem: Problem,
  trace: Trace,
  { evaluator, atLevel } = createLevelled(problem.program),
): Trace {
  const { loop, states } = trace;
  const lacksBack = loop !== undefined && loop < states.length - 1 && trace.back == null;
  atLevel(states.length);
  return {
    ...trace,
    ...(lacksBack ? { back: actionOf(problem, evaluator, states[states.length - 1].values, states[loop]) } : {}),
    states: trace.states.map((s, i) => {
      atLevel(i);
      return i === 0 || s.action !== null
        ? s
        : { ...s, action: actionOf(problem, evaluator, trace.states[i - 1].values, s) };
    }),
  };
}

/** Whether the last state has no successor, or none that can be evaluated. */
function atEnd(problem: Problem, evaluator: Evaluator, trace: Trace): Counterexample | ReturnType<typeof limitVerdict> {
  const { next } = problem;
  if (next === null) return null;
  try {
    let count = 0;
    const isComplete = abandonAfter(tuning.integers.enumeration, () => {
      evaluator.visitSuccessors(next, trace.states[trace.states.length - 1].values, () => count++);
      return true;
    });
    if (isComplete) return count === 0 && problem.checkDeadlock ? { kind: "deadlock", trace } : null;
    const limit = evaluationDiagnostic("E517", { set: "of choices", size: "too many", limit: maxSetSize }, next.span);
    return errorVerdict(null, limit, trace);
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return errorVerdict(null, error.diagnostic, trace);
  }
}

/** The action of a step; null where listing the successors fails or takes too long. */
function actionOf(problem: Problem, evaluator: Evaluator, from: readonly Value[], to: TraceState): ActionLabel | null {
  const { next } = problem;
  if (next === null) return null;
  const labelIn = (successors: readonly Successor[] = []): ActionLabel | null =>
    successors.find(({ values }) => values.every((v, i) => equalValues(v, to.values[i])))?.action ?? null;
  const seconds = tuning.budgets.stepNames;
  try {
    const some = abandonAfter(seconds, () => witnessedSuccessors(evaluator, next, from, witnessesOfStep(from, to)));
    const label = labelIn(some?.successors);
    if (label !== null || some?.isComplete !== false) return label;
    return abandonAfter(seconds, () => actionOfStep(next, evaluator, from, to.values)) ?? null;
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}
