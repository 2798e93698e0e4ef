import type { Trace } from "../../../core/trace/index.ts";
import { equalValues, type Value, valueAt } from "../../../core/value/index.ts";
import { type Actors, actorsOf } from "./actors-of.ts";
import { type Columns, columnsOf, isPerProcess } from "./columns.ts";
import type { Message } from "./messages-of.ts";
import { isAtom, nameOf } from "./step-title.ts";

/** The processes of a trace, as far as they can be guessed. */
export interface Processes {
  readonly names: readonly string[];
  /** For each state, the processes that take part in the step to it. */
  readonly byStep: readonly ReadonlySet<string>[];
}

/**
 * Guesses the processes of a trace. TLA+ has no processes, so this is a heuristic, and is used only for display.
 * A process takes part in a step if its entry in a variable changes, if it sends or receives a message, or if it is the
 * first process among the action's arguments or the step's actor.
 */
export function processesOf(trace: Trace, messages: readonly Message[], actors: Actors = actorsOf(trace)): Processes {
  const groups = columnsOf(trace).filter(({ keys }) => keys.every(isAtom));
  const naturalOrder = new Intl.Collator("en", { numeric: true }).compare;
  const names = [...new Set([...namesOf(trace, groups, messages), ...actors.flatMap((actor) => actor ?? [])])].sort(
    naturalOrder,
  );
  const perProcess = groups.filter((group) => isPerProcess(group, names));
  const byStep = trace.states.map(({ values, action }, i) => {
    if (i === 0) return new Set(names);
    const before = trace.states[i - 1].values;
    const differsAt = (variable: number, key: Value): boolean =>
      !isSame(valueAt(before[variable], [key]), valueAt(values[variable], [key]));
    const changed = perProcess.flatMap(({ keys, variables }) =>
      keys.filter((key) => variables.some((variable) => differsAt(variable, key))),
    );
    const named = (action?.arguments ?? []).map(({ value }) => nameOf(value)).filter((name) => names.includes(name));
    return new Set([...changed.map(nameOf), ...named.slice(0, 1), ...[actors[i] ?? []].flat()]);
  });
  for (const { from, to, sent, received } of messages) {
    if (sent !== null) byStep[sent].add(from);
    if (received !== null && to !== null) byStep[received].add(to);
  }
  return { names, byStep };
}

/**
 * Guesses the process names. They are the senders and receivers, plus the first of these domains of functions:
 * 1. the domain of `pc`;
 * 2. the most common domain that messages or, without messages, actions mention;
 * 3. without messages, the most common domain of model values.
 *
 * If that yields no name, they are the names that actions take as their first argument.
 */
function namesOf(trace: Trace, groups: readonly Columns[], messages: readonly Message[]): readonly string[] {
  const endpoints = messages.flatMap(({ from, to }) => (to === null ? [from] : [from, to]));
  const firstArguments = trace.states.flatMap(
    ({ action }) => action?.arguments.slice(0, 1).map(({ value }) => value) ?? [],
  );
  const mentioned = new Set(endpoints.length > 0 ? endpoints : firstArguments.map(nameOf));
  const group =
    groups.find(({ variables }) => variables.includes(trace.variables.indexOf("pc"))) ??
    groups.find(({ keys }) => keys.some((key) => mentioned.has(nameOf(key)))) ??
    groups.find(({ keys }) => endpoints.length === 0 && keys.every(isModelValue));
  const names = [...endpoints, ...(group?.keys.map(nameOf) ?? [])];
  return names.length > 0
    ? names
    : firstArguments.filter((value) => typeof value === "string" || isModelValue(value)).map(nameOf);
}

const isModelValue = (value: Value): boolean => typeof value === "object" && value.kind === "model";

/** Compares two values, either of which may be absent. */
export const isSame = (a: Value | undefined, b: Value | undefined): boolean =>
  a === undefined || b === undefined ? a === b : equalValues(a, b);
