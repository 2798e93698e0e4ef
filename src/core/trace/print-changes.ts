import { fileAndLine, type Paint, paintFor } from "../diagnostic/index.ts";
import { equalValues } from "../value/index.ts";
import { type Algorithm, byProcess, type TracePart } from "./algorithm.ts";
import { changesAt } from "./change-lines.ts";
import { layoutBehind, layoutPieces, layoutValue } from "./layout.ts";
import { assumedTitle, joinStates, printState, type PrintOptions, stateTitle } from "./print-trace.ts";
import { readableAction } from "./readable.ts";
import { inReadingOrder } from "./reading-order.ts";
import { shorten } from "./shorten.ts";
import type { ActionLabel, Trace } from "./trace.ts";
import { withoutVariables } from "./without-variables.ts";

const defaultWidth = 100;
/** An abbreviated argument of an action gets at least this many columns. */
const minArgumentWidth = 20;
/** An unchanged local variable of a process is abbreviated to this many columns. */
const unchangedValueWidth = 30;

const indent = "  ";
const indented = (line: string): string => indent + line;

/**
 * Prints the first state of a trace, and then only the changes of each step. The variables of PlusCal processes are
 * grouped by process, and the distinguishing fields of records come first. States are separated by blank lines, and the
 * text ends with a line break.
 */
export function printChanges(trace: Trace, options: PrintOptions, algorithms: readonly Algorithm[] = []): string {
  const { color, sources, width = defaultWidth } = options;
  const paint = paintFor(color);
  const head = (start: string, action: ActionLabel | null, index: number): string => {
    if (action === null)
      return paint.strong(start + (assumedTitle(trace, index) ?? stateTitle(action, index, sources)));
    const place = `  ${fileAndLine(action.span, sources)}`.trimEnd();
    const title = shortAction(action, width - start.length - "<>".length - place.length);
    return paint.strong(`${start}<${title}>`) + paint.faint(place);
  };
  const parts = byProcess(trace, algorithms);
  const bodyLines = (index: number): readonly string[] => {
    if (index === 0) return firstLines(parts, options);
    const lines = parts.flatMap((part) => stepLines(part, index, width - indent.length, paint));
    const shown = lines.length === 0 ? ["(nothing changes)"] : [...lines, ...unchangedNote(trace, parts, index)];
    return shown.map(indented);
  };
  const body = (index: number): string =>
    bodyLines(index)
      .map((line) => `${line}\n`)
      .join("");
  return joinStates(trace, head, body, paint, options);
}

/** Prints the last state of a trace as `printChanges` prints the first, without the `hidden` variables. The text
 *  ends with a line break. */
export function printLastState(
  trace: Trace,
  hidden: readonly string[],
  options: PrintOptions,
  algorithms: readonly Algorithm[],
): string {
  const lastOf = ({ variables, states }: Trace): Trace =>
    withoutVariables({ variables, states: states.slice(-1) }, hidden);
  const parts = byProcess(trace, algorithms)
    .map((part) => ({ ...part, trace: lastOf(part.trace) }))
    .filter((part) => part.title === "" || part.trace.variables.length > 0);
  return `${firstLines(parts, options).join("\n")}\n`;
}

/** Prints an action with its arguments, which are abbreviated if the text would exceed `width` columns. */
export function shortAction(action: ActionLabel, width: number): string {
  const whole = readableAction(action);
  if (whole.length <= width) return whole;
  const composites = action.arguments.filter(({ value }) => typeof value === "object");
  const fixedWidth = whole.length - composites.reduce((sum, { value }) => sum + shorten(value, Infinity).length, 0);
  const room = Math.max(minArgumentWidth, Math.floor((width - fixedWidth) / composites.length));
  return `${action.name}(${action.arguments.map((a) => shorten(inReadingOrder(a.value), room)).join(", ")})`;
}

/** Prints the first state as TLC does, or grouped by process. */
function firstLines(parts: readonly TracePart[], options: PrintOptions): readonly string[] {
  const width = (options.width ?? defaultWidth) - indent.length;
  const [whole] = parts;
  if (parts.length === 1) return printState(readableFirstState(whole.trace), 0, options).trimEnd().split("\n");
  return parts.flatMap(({ title, trace }) => {
    const [{ values }] = readableFirstState(trace).states;
    const lines = trace.variables.map((name, v) =>
      layoutBehind(`${name} = `, (room) => layoutValue(values[v], room), width - indent.length),
    );
    const shown = title === "" ? lines.flat() : titledLines(title, lines, [], width, paintFor(options.color));
    return shown.map(indented);
  });
}

/** Returns the first state alone, with record fields in reading order. */
function readableFirstState({ variables, states }: Trace): Trace {
  return { variables, states: states.slice(0, 1).map((s) => ({ ...s, values: s.values.map(inReadingOrder) })) };
}

/**
 * Prints the changes of a step in one part. For a process, its unchanged local variables are added if there is room,
 * because they determine what it does.
 */
function stepLines(
  { title, trace, declared }: TracePart,
  index: number,
  width: number,
  paint: Paint,
): readonly string[] {
  const changes = changesAt(trace, index, width - (title === "" ? 0 : indent.length)).map(({ lines }) => lines);
  if (title === "" || changes.length === 0) return changes.flat();
  const [before, after] = [trace.states[index - 1].values, trace.states[index].values];
  const unchanged = trace.variables.flatMap((name, v) =>
    declared.includes(name) && equalValues(before[v], after[v])
      ? [`${name} = ${shorten(inReadingOrder(after[v]), unchangedValueWidth)}`]
      : [],
  );
  return titledLines(title, changes, unchanged, width, paint);
}

/**
 * Prints `client("ann")  pc: "Look" -> "Take"; seen = 5` if that fits on a line. Otherwise the values go below the
 * title, and the unchanged ones are omitted.
 */
function titledLines(
  title: string,
  values: readonly (readonly string[])[],
  unchanged: readonly string[],
  width: number,
  paint: Paint,
): readonly string[] {
  const row = values.flat().join(", ");
  const isShort = values.every((lines) => lines.length === 1) && title.length + 2 + row.length <= width;
  if (!isShort) return [paint.strong(title), ...layoutPieces(values, width - indent.length).map(indented)];
  const rest = unchanged.length === 0 ? "" : `; ${unchanged.join(", ")}`;
  const fits = title.length + 2 + row.length + rest.length <= width;
  return [`${paint.strong(title)}  ${row}${fits ? paint.faint(rest) : ""}`];
}

/** Returns a note with the number of unchanged variables, for the first step only. */
function unchangedNote(trace: Trace, parts: readonly TracePart[], index: number): readonly string[] {
  if (index !== 1 || parts.length > 1) return [];
  const [before, after] = [trace.states[0].values, trace.states[1].values];
  const same = after.filter((value, v) => equalValues(value, before[v])).length;
  return same > 2 ? [`(${same} variables unchanged)`] : [];
}
