import { type Paint, paintFor, positionOf, type Sources } from "../diagnostic/index.ts";
import { equalValues, printValue } from "../value/index.ts";
import { notation, typedAs } from "../value/notation.ts";
import type { Value } from "../value/value.ts";
import { changeLines } from "./change-lines.ts";
import { changesOf, placeText } from "./changes.ts";
import { layoutBehind, layoutValue } from "./layout.ts";
import type { ActionLabel, Trace } from "./trace.ts";

export interface PrintOptions {
  readonly color: boolean;
  /** Texts for the places of actions; an action whose file is missing is printed without its place. */
  readonly sources: Sources;
  /** Columns that values are wrapped at; default 100. */
  readonly width?: number;
  /** False: exactly the text that TLC prints, one line a variable, nothing marked. Default true. */
  readonly marks?: boolean;
  /** Index of the first state to show; how a behaviour goes on after the last is left out then. Default: everything. */
  readonly from?: number;
  /** For an excerpt without a loop: the number of states before it. Default 0. */
  readonly skipped?: number;
}

/** The trace as TLC prints error traces (`State 2: <Accept(a1, p) line 10, col 3 to line 12, col 20 of module X>`, one
 *  conjunct a variable). With marks, variables that changed have a `*` in the margin, and where a large value changed
 *  only inside, a comment says what. States are separated by empty lines; ends with a line break. */
export function printTrace(trace: Trace, options: PrintOptions): string {
  const paint = paintFor(options.color);
  const head = (start: string, action: ActionLabel | null, index: number): string =>
    paint.strong(start + (assumedTitle(trace, index) ?? stateTitle(action, index, options.sources)));
  return joinStates(trace, head, (i) => printState(trace, i, options), paint, options);
}

/** The states of a trace under their heads, and how a behaviour that does not end goes on after the last. `head` puts the
 *  title of an action behind `State 2: `; `body` has the lines of a state. */
export function joinStates(
  { states, loop, back = null }: Trace,
  head: (start: string, action: ActionLabel | null, index: number) => string,
  body: (index: number) => string,
  paint: Paint,
  { from, skipped = 0 }: PrintOptions,
): string {
  const { length } = states;
  const blocks = states.map(({ action }, i) =>
    i < (from ?? 0) ? "" : `${head(`State ${skipped + i + 1}: `, action, skipped + i)}\n${body(i)}`,
  );
  if (from !== undefined) return blocks.slice(from).join("\n");
  if (loop === length - 1) blocks.push(`${paint.strong(`State ${length + 1}: Stuttering`)}\n`);
  else if (loop !== undefined) blocks.push(`${head(`Back to state ${loop + 1}: `, back, length)}\n`);
  return blocks.join("\n");
}

/** The variables of the state at `index` (from 0), as `printTrace` shows them; every line ends with a line break. */
export function printState(trace: Trace, index: number, options: PrintOptions): string {
  const before = index === 0 ? null : trace.states[index - 1].values;
  const lines = stateLines(trace.variables, before, trace.states[index].values, options, paintFor(options.color));
  return lines.map((line) => `${line}\n`).join("");
}

/** The title of the first state of a counterexample to induction; null for any other state. */
export function assumedTitle({ hypothesis }: Trace, index: number): string | null {
  return index === 0 && hypothesis !== undefined ? "<Assumed state>" : null;
}

/** `<Initial predicate>`, or the action with its arguments and place, as TLC writes it after the state's number. */
export function stateTitle(action: ActionLabel | null, index: number, sources: Sources): string {
  if (action === null) return index === 0 ? "<Initial predicate>" : "<Action>";
  const place = actionPlace(action, sources);
  return `<${actionText(action)}${place === "" ? "" : ` ${place}`}>`;
}

/** `Accept(a1, [round |-> 1])`. */
export function actionText(action: ActionLabel): string {
  if (action.arguments.length === 0) return action.name;
  return `${action.name}(${action.arguments.map((a) => printValue(a.value)).join(", ")})`;
}

/** The part of a source text that an action stands for; `endColumn` is that of the last character, as TLC counts. */
export interface ActionPlace {
  readonly beginLine: number;
  readonly beginColumn: number;
  readonly endLine: number;
  readonly endColumn: number;
  readonly module: string;
}

/** Null where the text is not among `sources`. */
export function locateAction(action: Pick<ActionLabel, "span">, sources: Sources): ActionPlace | null {
  const text = sources.get(action.span.file);
  if (text === undefined) return null;
  const begin = positionOf(text, action.span.start);
  const end = positionOf(text, Math.max(action.span.start, action.span.end - 1));
  return {
    beginLine: begin.line,
    beginColumn: begin.column,
    endLine: end.line,
    endColumn: end.column,
    module: moduleOf(action.span.file),
  };
}

/** `line 10, col 3 to line 12, col 20 of module X`; empty where the text is not at hand. */
export function actionPlace(action: Pick<ActionLabel, "span">, sources: Sources): string {
  const place = locateAction(action, sources);
  if (place === null) return "";
  return `line ${place.beginLine}, col ${place.beginColumn} to line ${place.endLine}, col ${place.endColumn} of module ${place.module}`;
}

/** The module that a file holds: its name without folders and `.tla`, or the name inside `<Naturals>`. */
function moduleOf(file: string): string {
  return file
    .replace(/^.*[/\\]/, "")
    .replace(/\.tla$/, "")
    .replace(/^<(.*)>$/, "$1");
}

function stateLines(
  names: readonly string[],
  before: readonly Value[] | null,
  values: readonly Value[],
  options: PrintOptions,
  paint: Paint,
): readonly string[] {
  const marks = options.marks ?? true;
  const other = notation();
  const bullet = names.length === 1 || other !== undefined ? "" : "/\\ ";
  return names.flatMap((name, i) => {
    const head = `${bullet}${name} = `;
    if (!marks) return [head + printValue(values[i])];
    const changed = before !== null && !equalValues(before[i], values[i]);
    const margin = changed ? "* " : "  ";
    const value = typedAs(name, values[i]);
    const lines = layoutBehind(head, (room) => layoutValue(value, room), (options.width ?? 100) - margin.length);
    const shown = lines.map((line, j) => (j === 0 ? margin : "  ") + line);
    if (!changed) return shown.map((line) => (before === null ? line : paint.faint(line)));
    const notes = other === undefined ? changeNotes(before[i], value, options.width ?? 100) : [];
    return withNotes(shown, notes, options.width ?? 100, paint);
  });
}

const noteMargin = "       \\* ";

/** What changed inside a value, one note a place; none where saying so would repeat the line. */
function changeNotes(before: Value, after: Value, width: number): readonly string[] {
  if (printValue(after).length <= 24) return [];
  const changes = changesOf(before, after);
  if (changes.length > 6 || changes.some((c) => c.path.length === 0 && c.kind === "becomes")) return [];
  return changes.flatMap((c) => changeLines(placeText("", c.path), c, width - noteMargin.length));
}

/** The lines of a changed variable with its notes as a TLA+ comment: behind it where there is room, else one a line
 *  below it. */
function withNotes(lines: readonly string[], notes: readonly string[], width: number, paint: Paint): readonly string[] {
  const beside = notes.length === 0 ? "" : `   \\* ${notes.join("; ")}`;
  if (lines.length === 1 && lines[0].length + beside.length <= width)
    return [paint.changed(lines[0]) + paint.strong(beside)];
  return [...lines.map(paint.changed), ...notes.map((note) => paint.strong(noteMargin + note))];
}
