import { invariant } from "../../base/invariant.ts";
import { noSpan } from "../../base/span.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { perProgram } from "../../core/ir/per-program.ts";
import { type ActionLabel, actionText, readableAction, type Trace, type TraceState } from "../../core/trace/index.ts";
import { compareValues, makeTuple } from "../../core/value/index.ts";
import { StateMap } from "../../core/value/state-map.ts";
import { abandonAfter, giveUp, tuning } from "../../runtime/index.ts";
import {
  createLevelled,
  EvaluationError,
  isUnlistable,
  type Levelled,
  truthOf,
} from "../../semantics/evaluator/index.ts";
import type { Pins } from "../../semantics/evaluator/runtime/pins.ts";
import { takenAction } from "../../semantics/actions/index.ts";
import { nameSteps } from "../explain/index.ts";

/** An enabled step, or an initial state. */
export interface Choice {
  /** The text that selects it: `Send(a, b)`, or `Send(a, b)#2` if several have that name. Initial states are `Init`. */
  readonly step: string;
  /** The innermost named action; null for an initial state. */
  readonly action: ActionLabel | null;
  readonly state: TraceState;
  /** The names of the constraints that it violates. */
  readonly outside: readonly string[];
}

const evaluatorOf = perProgram((program) => createLevelled(program));

/** Returns the successors of the trace's last state, or the initial states if it has none. They are grouped by
 *  action, and sorted by their arguments. Throws `EvaluationError`. */
export function listChoices(problem: Problem, trace: Trace): readonly Choice[] {
  return choicesOf(problem, trace, successorsOf(evaluatorOf(problem.program), problem, trace));
}

function successorsOf(
  { evaluator, atLevel }: Levelled,
  { init, next }: Problem,
  { states }: Trace,
): readonly TraceState[] {
  invariant(init !== null && next !== null, "a problem with steps has Init and Next");
  const last = states.at(-1);
  atLevel(states.length);
  return last === undefined ? evaluator.initialStates(init) : evaluator.successors(next, last.values);
}

/** An evaluator that gives up after a number of states, which `left` counts down. */
const limitedEvaluatorOf = perProgram((program) => {
  const limit = { left: 0 };
  return { limit, levelled: createLevelled(program, { onStored: () => (--limit.left < 0 ? giveUp() : undefined) }) };
});

/** Returns the states that `listChoices` would list; null if they are too many, or take more than `seconds` of work.
 *  Throws `EvaluationError`. */
export function successorsWithin(
  problem: Problem,
  trace: Trace,
  seconds: number,
  pins: Pins | null = null,
): readonly TraceState[] | null {
  const { limit, levelled } = limitedEvaluatorOf(problem.program);
  const find = (): readonly TraceState[] => successorsOf(levelled, problem, trace);
  limit.left = tuning.paths.enumeration.maxSuccessors;
  try {
    return abandonAfter(seconds, pins === null ? find : () => levelled.evaluator.pinned(pins, find)) ?? null;
  } catch (error) {
    if (error instanceof EvaluationError && isUnlistable(error.diagnostic)) return null;
    throw error;
  }
}

/** Like `listChoices`, for some of the successors. */
export function choicesOf(
  problem: Problem,
  { variables, states }: Trace,
  found: readonly TraceState[],
): readonly Choice[] {
  const { evaluator, atLevel } = evaluatorOf(problem.program);
  const last = states.at(-1);
  const restrictions = checksOf(problem, "restriction");
  const outside = ({ values }: TraceState): readonly string[] =>
    restrictions.flatMap(({ name, about, expr }) => {
      atLevel(states.length + (about === "step" ? 0 : 1));
      if (about !== "step") return evaluator.state(expr, values) === true ? [] : [name];
      return last === undefined || evaluator.step(expr, last.values, values) === true ? [] : [name];
    });
  const labelled = last === undefined ? found.map((state) => ({ ...state, action: null })) : found;
  const choices = distinctSteps(labelled).map((state) => {
    const action =
      last === undefined ? null : nameSteps(problem, { variables, states: [last, state] }).states[1].action;
    return { step: action === null ? "Init" : readableAction(action), action, state, outside: outside(state) };
  });
  const ordered = [...Map.groupBy(choices, ({ action }) => action?.name).values()].flatMap((same) =>
    same.sort(byArguments),
  );
  return [...Map.groupBy(ordered, ({ step }) => step).values()].flatMap((same) =>
    same.length === 1 ? same : same.map((choice, i) => ({ ...choice, step: `${choice.step}#${i + 1}` })),
  );
}

function byArguments(a: Choice, b: Choice): number {
  const [left, right] = [a, b].map(({ action }) => makeTuple(action?.arguments.map(({ value }) => value) ?? []));
  return compareValues(left, right);
}

/** Keeps each pair of action and state once: the evaluator repeats it for every true disjunct of a guard. */
export function distinctSteps(states: readonly TraceState[]): readonly TraceState[] {
  const seen = new StateMap<true>();
  return states.filter(({ values, action }) => {
    const step = [...values, action === null ? "" : actionText(action)];
    if (seen.get(step)) return false;
    seen.set(step, true);
    return true;
  });
}

/** Whether two texts differ only in white space outside strings. */
export function isSameText(a: string, b: string): boolean {
  const compact = (text: string): string => text.replace(/("(?:\\.|[^"\\])*")|\s+/g, "$1");
  return compact(a) === compact(b);
}

/** Returns the choices that take the action that `text` names. It is their innermost action or their label, alone or
 *  with its arguments, or else the name of any action around those. */
export function choicesNamed(
  problem: Problem,
  { states }: Trace,
  choices: readonly Choice[],
  text: string,
): readonly Choice[] {
  const last = states.at(-1);
  if (last === undefined) return text === "Init" ? choices : [];
  const isNamed = (action: ActionLabel | null): boolean =>
    action !== null && (text === action.name || isSameText(text, readableAction(action)));
  const listed = choices.filter(({ action }) => isNamed(action));
  if (listed.length > 0) return listed;
  const taken = takenAction(problem, text);
  if (taken === null) return choices.filter(({ state }) => isNamed(state.action));
  const { evaluator, atLevel } = evaluatorOf(problem.program);
  const check = { name: text, expr: taken.expr, span: noSpan, about: "step", role: "possible" } as const;
  atLevel(states.length);
  return choices.filter(({ state }) => truthOf(evaluator, check, last.values, state.values) === true);
}
