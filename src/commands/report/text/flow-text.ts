// The section "Data flow to the failure" of an explanation.
import type { Delivery, EnablingStep, Explained, TracePlace, Write } from "../../../analysis/explain/index.ts";
import {
  changeLines,
  changesOf,
  inReadingOrder,
  layoutValue,
  readableEquation,
  readablePlace,
  shorten,
  type Trace,
} from "../../../core/trace/index.ts";
import { type Value, valueAt } from "../../../core/value/index.ts";
import { typedAs } from "../../../core/value/notation.ts";
import { inset, type Layout, placeName, stateHead, valueLine } from "./explain-layout.ts";

/** Prints the causes of the error: for each state, the changed locations that the error depends on, under the step
 *  that changed them and the guards that enabled it. */
export function flowLines({ flow, guards, named: trace }: Explained, layout: Layout): readonly string[] {
  const enabling = new Map(guards.enabling.map((step) => [step.state, step]));
  const sends = new Map(guards.sends.map(({ state, writes }) => [state, writes]));
  const lines = flow.flatMap(({ fresh, when }, k) => {
    const step = enabling.get(k);
    if (step === undefined && fresh.length === 0) return [];
    const deliveries = guards.deliveries.filter(({ state }) => state === k);
    const head = [stateHead(k, trace, layout), ...atMost(deliveries, (one) => deliveryLines(one, layout), layout)];
    if (step !== undefined) return [...head, ...enablingLines(step, trace, layout)];
    const places = fresh.flatMap((p) => {
      const chosen = p.chosen ? "  (chosen by the step)" : "";
      return placeLines(p, trace, k, layout).map((line, i) => `${inset}${line}${i === 0 ? chosen : ""}`);
    });
    const sent = atMost(sends.get(k) ?? [], (write) => writeLines(write, trace, k, layout), layout);
    return [...head, ...places, ...sent, ...equationLines("enabled by: ", when, trace, layout)];
  });
  const limit = `  Guards were followed back only to state ${guards.from + 1}: the work limit was reached.`;
  return lines.length === 0 ? ["  no state variable"] : [...(guards.from === 0 ? [] : [limit]), ...lines];
}

/** The number of writes, and of messages, that are listed for a step. */
const maxListed = 4;

function atMost<T>(items: readonly T[], linesOf: (item: T) => readonly string[], { paint }: Layout): readonly string[] {
  const more = items.length > maxListed ? [paint.faint(`${inset}(and ${items.length - maxListed} more)`)] : [];
  return [...items.slice(0, maxListed).flatMap(linesOf), ...more];
}

function enablingLines({ state, writes, inputs }: EnablingStep, trace: Trace, layout: Layout): readonly string[] {
  return [
    ...atMost(writes, (write) => writeLines(write, trace, state, layout), layout),
    ...equationLines("computed from: ", inputs, trace, layout),
  ];
}

/** `handles [type |-> "open"], sent in state 2, already handled in state 4`. */
function deliveryLines({ verb, message, sent, handledBefore }: Delivery, layout: Layout): readonly string[] {
  const origin = sent === 0 ? "present from the start" : `sent in ${statesText([sent])}`;
  const history = `, ${origin}${handledBefore.length === 0 ? "" : `, already handled in ${statesText(handledBefore)}`}`;
  const head = `${inset}${verb} `;
  // A handler's effect may depend on any field, so its message is shown whole.
  const whole = layoutValue(
    inReadingOrder(message),
    Math.max(minMessageWidth, layout.width - head.length - history.length),
  );
  const lines =
    verb === "handles" && whole.length <= maxMessageLines
      ? whole
      : [fitted(message, verb.length + 1 + history.length, layout)];
  return lines.map(
    (line, i) => (i === 0 ? head : " ".repeat(head.length)) + line + (i === lines.length - 1 ? history : ""),
  );
}

/** A write, with the later steps that depend on it. */
function writeLines(write: Write, trace: Trace, state: number, layout: Layout): readonly string[] {
  const { change, readBy, neededBy, variable, path } = write;
  const readers = readBy === null ? "read by the failure" : `read for ${statesText([readBy])}`;
  const note = `  (${neededBy.length === 0 ? readers : `needed for ${statesText(neededBy)}`})`;
  if (change !== undefined) {
    const head = `${readablePlace(trace.variables[variable], path)}: ${change.kind} `;
    return [inset + head + fitted(change.element, head.length + note.length, layout) + layout.paint.faint(note)];
  }
  const lines = placeLines(write, trace, state, { ...layout, width: layout.width - note.length });
  return lines.map((line, i) => inset + line + (i === lines.length - 1 ? layout.paint.faint(note) : ""));
}

/** A handled message of more lines is shortened to one. */
const maxMessageLines = 10;

/** A message gets at least this many columns. */
const minMessageWidth = 40;

/** Shortens a value to the rest of a line in which `used` columns are taken. */
function fitted(value: Value, used: number, { width }: Layout): string {
  return shorten(inReadingOrder(value), Math.max(minMessageWidth, width - inset.length - used));
}

/** `state 4`, `states 4 and 7`. Only states have numbers; a step goes by the state that it leads to. */
function statesText(states: readonly number[]): string {
  const numbers = states.map((state) => String(state + 1));
  if (numbers.length === 1) return `state ${numbers[0]}`;
  const listed = numbers.length > maxListed ? [...numbers.slice(0, 2), `${numbers.length - 2} more`] : numbers;
  return `states ${listed.slice(0, -1).join(", ")} and ${listed.at(-1)}`;
}

function equationLines(head: string, places: readonly TracePlace[], trace: Trace, layout: Layout): readonly string[] {
  const equations = places.map((place) => shortEquation(place, trace));
  return equations.length === 0 ? [] : wrap(head, equations, layout);
}

/** The place with its value; where that is long, what changed in it. */
function placeLines(p: TracePlace, trace: Trace, k: number, layout: Layout): readonly string[] {
  const name = placeName(p, trace);
  const before = k === 0 || p.text.length <= 70 ? undefined : valueAt(trace.states[k - 1].values[p.variable], p.path);
  const changes = before === undefined ? [] : changesOf(typedAs(name, before), typedAs(name, p.value));
  if (changes.length === 0 || changes.length > 3)
    return [valueLine(readablePlace(trace.variables[p.variable], p.path), p.value, layout)];
  return changes.flatMap((c) => changeLines(readablePlace(name, c.path), c, layout.width - inset.length));
}

/** Long values in a line of several. */
function shortEquation({ variable, path, value }: TracePlace, { variables }: Trace): string {
  const text = readableEquation(variables[variable], path, value);
  return text.length <= 60 ? text : `${text.slice(0, 57)}...`;
}

/** A list behind its head, over as many lines as it takes. */
function wrap(head: string, items: readonly string[], { paint, width }: Layout): readonly string[] {
  const rows = [head];
  items.forEach((item, i) => {
    const text = i === items.length - 1 ? item : `${item}, `;
    if (rows[rows.length - 1].length + text.length > width - inset.length && rows[rows.length - 1] !== head)
      rows.push("  ");
    rows[rows.length - 1] += text;
  });
  return rows.map((row) => paint.faint(`${inset}${row.trimEnd()}`));
}
