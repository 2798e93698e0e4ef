// Explains why trace validation rejects a line of a log (a "refusal"). It looks for the closest miss: a step with the
// right action and arguments but other values, then one with other arguments, and last the guard that disables the
// action.
import { nearest } from "../../base/nearest.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { actionsOf, type LogLine } from "../../core/log/index.ts";
import { type ActionLabel, actionText, placeText } from "../../core/trace/index.ts";
import { equalValues, printValue, type Value, valueAt } from "../../core/value/index.ts";
import {
  type DisabledAction,
  disabledActions,
  disabledInner,
  type Label,
  makeScene,
  nameSteps,
} from "../explain/index.ts";
import { actionTree, isBareNext } from "../../semantics/actions/index.ts";
import { fitsLabel, isNamed, misfitsOfState, type StateMisfit } from "./fits.ts";
import type { Actors } from "./actors.ts";
import type { Candidate } from "./candidate.ts";
import { argumentsOf } from "./nearest-states.ts";

/** Explains why no behaviour that matches the earlier lines matches this one, by the closest miss. */
export interface Refusal {
  readonly line: LogLine;
  readonly reason: /** The spec has no such action; `near`: names that may be meant. */
    | { readonly kind: "unknown action"; readonly name: string; readonly near: readonly string[] }
    /** The step is enabled, but leads to other values. `action` is null for an initial state. */
    | { readonly kind: "values"; readonly action: ActionLabel | null; readonly misfits: readonly StateMisfit[] }
    /** The action is possible with other arguments only: `Send(n1, n2)`. */
    | { readonly kind: "arguments"; readonly possible: readonly string[] }
    | { readonly kind: "disabled"; readonly action: DisabledAction }
    /** The step is possible, but every behaviour that fits the log up to here violates one of these invariants. */
    | { readonly kind: "invariant"; readonly names: readonly string[] }
    /** No step matches the line, and there are too many to find the closest. */
    | { readonly kind: "no match" }
    /** There is no step at all. */
    | { readonly kind: "no step" };
  /** Up to three other steps that would lead to the line's values. */
  readonly instead: readonly string[];
  /** The steps that last changed the values which the reason mentions. */
  readonly since: readonly Since[];
}

/** A value, such as `term[s2] = 2`, and the step that set it. */
export interface Since {
  readonly text: string;
  readonly candidate: Candidate;
}

/** The maximum number of states whose successors are examined. */
const maxStates = 200;

/** The maximum number of states in which the guards of a disabled action are examined. */
const maxDisabledStates = 10;

/** The context in which a line was tried. `level` is the number of lines before it. */
export interface FollowContext {
  readonly problem: Problem;
  readonly sources: Sources;
  readonly level: number;
  readonly actors: Actors;
}

/** Explains a rejected line. `states` are those in which it was tried, ordered by their number of unlogged steps.
 *  `successors` gives all steps from a state, and those of the line's actions, under these names. */
export function refusalOf(
  context: FollowContext,
  line: LogLine,
  states: readonly Candidate[],
  successors: Record<"all" | "named", (from: Candidate) => readonly Candidate[]>,
): Refusal {
  const { problem, level, actors } = context;
  const unknown = unknownAction(problem, line);
  if (unknown !== null) return { line, reason: unknown, instead: [], since: [] };
  if (level === 0 && line.action === "Init") return refusalOfInit(problem, line, states);
  const examined = states.slice(0, maxStates);
  const instead = alternativeSteps(problem, line, examined.flatMap(successors.all));
  const named = examined.flatMap(successors.named);
  const exact = named.filter(
    (c) =>
      c.action !== null &&
      fitsLabel(line, c.action) &&
      actors.choose(c.actors, line.process, c.action, c.values) !== null,
  );
  if (exact.length > 0) return { ...wrongValues(problem, line, exact), line, instead };
  if (named.length > 0) {
    const possible = actionTexts(named);
    return { line, reason: { kind: "arguments", possible }, instead, since: [] };
  }
  const disabled = nearestDisabled(context, line, states);
  if (disabled === null) return { line, reason: { kind: "no step" }, instead, since: [] };
  const { action, from } = disabled;
  const since = action.reads.flatMap(({ primed, variable, path }) =>
    primed ? [] : lastChange(problem, from, variable, path),
  );
  return { line, reason: { kind: "disabled", action }, instead, since };
}

/** Explains the line by the step whose values differ least from it. All `steps` have its action and arguments. */
function wrongValues(problem: Problem, line: LogLine, steps: readonly Candidate[]): Pick<Refusal, "reason" | "since"> {
  const withMisfits = steps.map((to) => ({ to, misfits: misfitsOfState(problem, to.values, line) }));
  const { to, misfits } = withMisfits.reduce((a, b) => (b.misfits.length < a.misfits.length ? b : a));
  const since = misfits
    .flatMap(({ value, variable, path }) => (value === null ? [] : lastChange(problem, to, variable, path)))
    .filter(({ candidate }) => candidate !== to);
  return { reason: { kind: "values", action: to.action, misfits }, since };
}

/** Returns the distinct labels of these steps, such as `Send(n1, n2)`. */
function actionTexts(steps: readonly Candidate[]): readonly string[] {
  return [...new Set(steps.flatMap(({ action }) => (action === null ? [] : [actionText(action)])))];
}

/** Returns the reason if the spec has no action with a name that the line gives; otherwise null. */
function unknownAction({ program, next }: Problem, line: LogLine): Refusal["reason"] | null {
  // an operator below the level of actions, 2, is one if it is given an action
  const called = new Set(next === null ? [] : actionTree(program, next).calls.map(({ definition }) => definition));
  const names = program.definitions.filter((d) => d.level === 2 || called.has(d)).map((d) => d.name);
  const isKnown = (name: string): boolean =>
    name === "Init" || names.some((n) => isNamed({ action: name }, { name: n }));
  const logged = actionsOf(line);
  if (logged.length === 0 || logged.some(isKnown)) return null;
  return { kind: "unknown action", name: logged[0], near: nearest(logged[0], names).slice(0, 2) };
}

function refusalOfInit(problem: Problem, line: LogLine, states: readonly Candidate[]): Refusal {
  const all = states.map((c) => misfitsOfState(problem, c.values, line));
  const fewest = all.length === 0 ? [] : all.reduce((a, b) => (b.length < a.length ? b : a));
  return { line, reason: { kind: "values", action: null, misfits: fewest }, instead: [], since: [] };
}

/** Returns other steps that lead to the line's values, if it has any values. */
function alternativeSteps(problem: Problem, line: LogLine, steps: readonly Candidate[]): readonly string[] {
  if (line.action === null || Object.keys(line.values).length === 0) return [];
  const fitting = steps.filter((c) => misfitsOfState(problem, c.values, line).length === 0);
  return actionTexts(fitting.slice(0, maxStates).map((step) => withoutBareNext(problem, step))).slice(0, 3);
}

/** Gives a step that is only labelled Next the name of its innermost action. */
function withoutBareNext(problem: Problem, step: Candidate): Candidate {
  if (step.before === null || step.action === null || !isBareNext(problem, step.action)) return step;
  const variables = problem.program.variables.map(({ name }) => name);
  return { ...step, action: nameSteps(problem, { variables, states: [step.before, step] }).states[1].action };
}

interface NearestDisabled {
  readonly action: DisabledAction;
  readonly from: Candidate;
}

/** Explains why the line's action is disabled, in the state that satisfies most of its guard. It prefers a choice of
 *  arguments that matches the line's arguments and process. */
function nearestDisabled(
  { problem: { program, next }, sources, level }: FollowContext,
  line: LogLine,
  states: readonly Candidate[],
): NearestDisabled | null {
  if (next === null || line.action === null) return null;
  const process = typeof line.process === "string" || typeof line.process === "number" ? String(line.process) : null;
  const isText = (text: string, logged: string): boolean => text === logged || text === `"${logged}"`;
  const matchesProcess = (args: readonly string[]): boolean =>
    process === null || args.some((text) => isText(text, process));
  const given = argumentsOf(program, line);
  const parameters = program.definitions.find((d) => isNamed(line, d))?.parameters ?? [];
  const matchesArguments = (args: readonly string[]): boolean =>
    args.every((text, i) => isText(text, given.get(parameters.at(i)?.name ?? "") ?? text));
  const disabledWith = (wanted: (args: readonly string[]) => boolean): readonly NearestDisabled[] =>
    states.slice(0, maxDisabledStates).flatMap((from) => {
      const scene = makeScene(program, sources, from.values, null, level + 1);
      const isWanted = (label: Label): boolean => isNamed(line, label) && wanted(label.arguments);
      return disabledActions(scene, { expr: next, frames: [] }, isWanted).map((action) => ({ action, from }));
    });
  const matchesBoth = (args: readonly string[]): boolean => matchesProcess(args) && matchesArguments(args);
  const nearestOf = (found: readonly NearestDisabled[]): NearestDisabled | null =>
    found.length === 0 ? null : found.reduce((a, b) => (b.action.passed > a.action.passed ? b : a));
  for (const wanted of [matchesBoth, matchesProcess, () => true]) {
    const found = nearestOf(disabledWith(wanted));
    if (found !== null) return found;
  }
  return nearestOf(
    states.slice(0, maxDisabledStates).flatMap((from) => {
      const scene = makeScene(program, sources, from.values, null, level + 1);
      return actionsOf(line).flatMap((name) => disabledInner(scene, next, name).map((action) => ({ action, from })));
    }),
  );
}

/** Finds the step that set a part of a variable to its value in the state `to`. Returns nothing if the value is
 *  initial, or if that step is no longer kept. */
function lastChange({ program }: Problem, to: Candidate, variable: number, path: readonly Value[]): readonly Since[] {
  const value = valueAt(to.values[variable], path);
  if (value === undefined) return [];
  let at = to;
  while (at.before !== null && isSame(valueAt(at.before.values[variable], path), value)) at = at.before;
  if (at.before === null) return [];
  return [{ text: `${placeText(program.variables[variable].name, path)} = ${printValue(value)}`, candidate: at }];
}

function isSame(a: Value | undefined, b: Value): boolean {
  return a !== undefined && equalValues(a, b);
}
