import type { Trace } from "../../../core/trace/index.ts";
import { equalValues, type Value, valueAt } from "../../../core/value/index.ts";
import { type Columns, columnsOf, isPerProcess } from "./columns.ts";
import type { Message } from "./messages-of.ts";
import { nameOf } from "./step-title.ts";

export interface Processes {
  readonly names: readonly string[];
  /** For each state, the processes that take part in the step to it. */
  readonly byStep: readonly ReadonlySet<string>[];
}

/** TLA+ has no processes, so this is a heuristic, used only for display. A process takes part in a step if its part of
 *  a variable changes, if it sends or receives a message, or if it is the first process among the action's arguments. */
export function processesOf(trace: Trace, messages: readonly Message[]): Processes {
  const groups = columnsOf(trace).filter(({ keys }) => keys.every(isAtom));
  const names = [...new Set(namesOf(trace, groups, messages))].sort(new Intl.Collator("en", { numeric: true }).compare);
  const perProcess = groups.filter((group) => isPerProcess(group, names));
  const byStep = trace.states.map(({ values, action }, i) => {
    if (i === 0) return new Set(names);
    const before = trace.states[i - 1].values;
    const changed = perProcess.flatMap(({ keys, variables }) =>
      keys.filter((key) => variables.some((v) => !isSame(valueAt(before[v], [key]), valueAt(values[v], [key])))),
    );
    const named = (action?.arguments ?? []).map(({ value }) => nameOf(value)).filter((name) => names.includes(name));
    return new Set([...changed.map(nameOf), ...named.slice(0, 1)]);
  });
  for (const { from, to, sent, received } of messages) {
    if (sent !== null) byStep[sent].add(from);
    if (received !== null) byStep[received].add(to);
  }
  return { names, byStep };
}

/** Guesses the process names: all senders and receivers, plus the domain of `pc` or else the most common domain that
 *  messages or actions mention. If that gives none, uses the names that actions take as their first argument. */
function namesOf(trace: Trace, groups: readonly Columns[], messages: readonly Message[]): readonly string[] {
  const endpoints = messages.flatMap(({ from, to }) => [from, to]);
  const actors = trace.states.flatMap(({ action }) => action?.arguments.slice(0, 1).map(({ value }) => value) ?? []);
  const mentioned = new Set(endpoints.length > 0 ? endpoints : actors.map(nameOf));
  const group =
    groups.find(({ variables }) => variables.includes(trace.variables.indexOf("pc"))) ??
    groups.find(({ keys }) => keys.some((key) => mentioned.has(nameOf(key)))) ??
    groups.find(({ keys }) => endpoints.length === 0 && keys.every(isModelValue));
  const names = [...endpoints, ...(group?.keys.map(nameOf) ?? [])];
  return names.length > 0 ? names : actors.filter((v) => typeof v === "string" || isModelValue(v)).map(nameOf);
}

const isModelValue = (value: Value): boolean => typeof value === "object" && value.kind === "model";
const isAtom = (value: Value): boolean => typeof value !== "object" || isModelValue(value);

export const isSame = (a: Value | undefined, b: Value | undefined): boolean =>
  a === undefined || b === undefined ? a === b : equalValues(a, b);
