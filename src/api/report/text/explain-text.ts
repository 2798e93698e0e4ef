import { fileAndLine, type Paint, paintFor, type Sources } from "../../../core/diagnostic/index.ts";
import type { Span } from "../../../base/span.ts";
import type {
  ChoicesResult,
  DisabledAction,
  Erring,
  Explained,
  ForcedState,
  NamedValue,
  TracePlace,
  Reason,
  Why,
} from "../../../analysis/explain/index.ts";
import type { Explanation } from "../../../answer/answer.ts";
import { fairnessSentences, idleSentence } from "../fairness.ts";
import { steps } from "../../../answer/headline.ts";
import type { Style } from "./style.ts";
import {
  type ActionLabel,
  actionText,
  changeLines,
  changesAt,
  changesOf,
  inReadingOrder,
  type PlaceChange,
  placeText,
  shortAction,
  shorten,
  type Trace,
} from "../../../core/trace/index.ts";
import { printValue, type Value, valueAt } from "../../../core/value/index.ts";

/** How an explanation is laid out: the same lines for a terminal and for a record. */
export interface Layout {
  readonly paint: Paint;
  /** Columns; longer values are cut. */
  readonly width: number;
  readonly sources: Sources;
}

export function layoutOf(color: boolean, width: number, sources: Sources): Layout {
  return { paint: paintFor(color), width, sources };
}

const inset = " ".repeat(7);
const mark = `${" ".repeat(5)}* `;

/** The behaviour as what each step changes; the first state with one line a variable. `*` marks what the error follows
 *  from. */
export function pathLines({ verdict: { trace }, flow }: Explained, layout: Layout): readonly string[] {
  return trace.states.flatMap((state, i) => {
    const changes = i === 0 ? initialParts(trace, layout) : changesAt(trace, i, layout.width - inset.length);
    const shown = changes.flatMap(({ place, lines }) => {
      const marked = i > 0 && flow[i].fresh.some((p) => touches(place, placeName(p)));
      if (!marked) return lines.map((line) => `${inset}${line}`);
      return lines.map((line, j) => layout.paint.changed(`${j === 0 ? mark : inset}${line}`));
    });
    return [
      stateHead(i, state.action, layout),
      ...(shown.length === 0 ? [layout.paint.faint(`${inset}(stuttering step)`)] : shown),
    ];
  });
}

/** The variables of the first state. */
function initialParts(trace: Trace, layout: Layout): readonly PlaceChange[] {
  return trace.variables.map((place, v) => ({
    place,
    lines: [valueLine(place, trace.states[0].values[v], layout)],
  }));
}

/** `place = value`, shortened to one line behind an inset. */
function valueLine(place: string, value: Value, { width }: Layout): string {
  const head = `${place} = `;
  return head + shorten(inReadingOrder(value), width - inset.length - head.length);
}

/** One of two places is inside the other. */
function touches(a: string, b: string): boolean {
  const [short, long] = a.length <= b.length ? [a, b] : [b, a];
  return long.startsWith(short) && (long.length === short.length || /^[.[]/.test(long.slice(short.length)));
}

function placeName(p: TracePlace): string {
  return p.text.slice(0, p.text.length - printValue(p.value).length - " = ".length);
}

/** `Accept(a1, 2)`, or what the first state is. */
export function titleOf(action: ActionLabel | null, index: number): string {
  return action === null ? (index === 0 ? "initial state" : "a step") : actionText(action);
}

function stateHead(index: number, action: ActionLabel | null, layout: Layout): string {
  const head = String(index + 1).padStart(4);
  if (action === null) return `${head} ${layout.paint.strong(titleOf(action, index))}`;
  const place = placeNote(action.span, layout);
  return `${head} ${layout.paint.strong(shortAction(action, layout.width - 5))}${place}`;
}

/** Why the end is wrong. */
export function whyLines(why: Why, layout: Layout): readonly string[] {
  const told = new Set<string>();
  switch (why.kind) {
    case "property":
      return reasonLines(why.reason, 1, layout, told);
    case "deadlock":
      return why.actions.length === 0
        ? ["  Next has no action"]
        : why.actions.flatMap((a) => disabledLines(a, layout, told));
    case "fair":
      return why.fair.kind === "idle"
        ? why.fair.actions.flatMap((a) => [
            `  ${idleSentence(a)}`,
            ...a.parts.flatMap((part) => disabledLines(part, layout, told)),
          ])
        : fairnessSentences(why.fair).map((line) => `  ${line}`);
    case "error":
      return why.erring === null
        ? [`  ${why.diagnostic.message}${placeNote(why.diagnostic.span, layout)}`]
        : erringLines(why.erring, why.diagnostic.message, layout, told);
  }
}

/** Why an action has no step. `told`: lines about values that are not to be said again. */
export function disabledLines(a: DisabledAction, layout: Layout, told: Set<string>): readonly string[] {
  const which = a.choices > 1 ? layout.paint.faint(` (closest of ${a.choices} choices)`) : "";
  return [`  ${layout.paint.strong(cut(a.action, layout))}${which}`, ...reasonLines(a.reason, 2, layout, told)];
}

function erringLines(erring: Erring, message: string, layout: Layout, told: Set<string>): readonly string[] {
  const path = erring.path.length === 0 ? [] : [`  in ${erring.path.map((p) => cut(p, layout)).join(" > ")}`];
  const reason = erring.condition === null ? [] : reasonLines(erring.condition, 2, layout, told);
  return [
    ...path,
    `  ${layout.paint.error("fails")}  ${erring.text}${placeNote(erring.span, layout)}`,
    `${inset}${layout.paint.faint(cut(message, layout))}`,
    ...(erring.condition === null ? valueLines(erring.values, 0, layout, told) : reason),
  ];
}

/** A reason as a tree: `holds` or `fails` before each part, its values below it. Values are told once. */
function reasonLines(reason: Reason, depth: number, layout: Layout, told: Set<string>): readonly string[] {
  const { paint } = layout;
  const indent = "  ".repeat(depth);
  if (reason.kind === "because") {
    const bound = reason.bound.map((b) => `${b.name} = ${printValue(b.value)}`).join(", ");
    const others = reason.others === 0 ? "" : paint.faint(` (and for ${reason.others} more)`);
    const name = reason.named === null ? [] : [`${indent}${word(reason.named.truth, layout)}  ${reason.named.text}`];
    const heads = [...name, ...(bound === "" ? [] : [`${indent}for ${paint.strong(cut(bound, layout))}${others}`])];
    const deeper = (reason.named === null ? 0 : 3) + (bound === "" ? 0 : 1);
    return [...heads, ...reason.parts.flatMap((p) => reasonLines(p, depth + deeper, layout, told))];
  }
  const note = reason.note === "" ? "" : paint.faint(`  (${reason.note})`);
  const place = reason.truth === true ? "" : placeNote(reason.span, layout);
  const why = reason.diagnostic === null ? [] : [`${indent}${inset}${reason.diagnostic.message}`];
  return [
    `${indent}${word(reason.truth, layout)}  ${reason.text}${note}${place}`,
    ...why,
    ...valueLines(reason.values, depth, layout, told),
  ];
}

function word(truth: boolean | null, { paint }: Layout): string {
  return truth === true ? paint.good("holds") : paint.error("fails");
}

/** `  Spec.tla:12`, where the text is at hand. */
function placeNote(span: Span, layout: Layout): string {
  const place = fileAndLine(span, layout.sources);
  return place === "" ? "" : layout.paint.faint(`  ${place}`);
}

function valueLines(
  values: readonly NamedValue[],
  depth: number,
  layout: Layout,
  told: Set<string>,
): readonly string[] {
  const lines = values.map(({ text, value }) => `${text} = ${printValue(value)}`).filter((line) => !told.has(line));
  lines.forEach((line) => told.add(line));
  return lines.map((line) => cut(`${"  ".repeat(depth)}${inset}${line}`, layout));
}

/** What the error follows from: of each state the places that decide it and were not so before, under the step that
 *  made them so and what let it. */
export function flowLines({ flow, verdict: { trace } }: Explained, layout: Layout): readonly string[] {
  const lines = flow.flatMap(({ fresh, when }, k) => {
    if (fresh.length === 0) return [];
    const places = fresh.flatMap((p) => {
      const chosen = p.chosen ? "  (chosen by the step)" : "";
      return placeLines(p, trace, k, layout).map((line, i) => `${inset}${line}${i === 0 ? chosen : ""}`);
    });
    const why =
      when.length === 0
        ? []
        : wrap(
            "enabled by: ",
            when.map((p) => shortenText(p.text)),
            layout,
          );
    return [stateHead(k, trace.states[k].action, layout), ...places, ...why];
  });
  return lines.length === 0 ? ["  no state variable"] : lines;
}

/** The place with its value; where that is long, what changed in it. */
function placeLines(p: TracePlace, trace: Trace, k: number, layout: Layout): readonly string[] {
  const name = placeName(p);
  const before = k === 0 || p.text.length <= 70 ? undefined : valueAt(trace.states[k - 1].values[p.variable], p.path);
  const changes = before === undefined ? [] : changesOf(before, p.value);
  if (changes.length === 0 || changes.length > 3) return [valueLine(name, p.value, layout)];
  return changes.flatMap((c) => changeLines(placeText(name, c.path), c, layout.width - inset.length));
}

/** Long values in a line of several. */
function shortenText(text: string): string {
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

/** The choices that force the error, one line a state; those that do not matter are left out. */
export function choiceLines(choices: ChoicesResult, trace: Trace, layout: Layout): readonly string[] {
  if (choices.kind === "unknown") return [`  unknown: ${choices.reason}`];
  const lines = choices.choices.flatMap((s, k) => {
    const parts = [...(s.action ? [choiceText(s, k, trace)] : []), ...s.facts.map((f) => f.text)];
    return parts.length === 0 ? [] : [cut(`${String(k + 1).padStart(4)} ${parts.join(", ")}`, layout)];
  });
  return lines.length === 0 ? ["  none: the failure is unavoidable"] : lines;
}

/** The step, with `_` for arguments that do not matter. */
export function choiceText(state: ForcedState, k: number, trace: Trace): string {
  const { action } = trace.states[k];
  const args = action?.arguments.map((a, i) => (state.arguments.includes(i) ? printValue(a.value) : "_")) ?? [];
  return `${action?.name ?? "a step"}${args.length === 0 ? "" : `(${args.join(", ")})`}`;
}

/** The line up to the width of the terminal. */
function cut(line: string, layout: Layout): string {
  return line.length <= layout.width ? line : `${line.slice(0, layout.width - 3)}...`;
}

interface Section {
  readonly title: string;
  readonly note: string;
  readonly lines: readonly string[];
}

/** The parts of an explanation, in the order in which they are read: what fails, what it follows from, what forces it.
 *  Of a violated liveness property one part: why the behaviour is fair. */
export function sections(explained: Explained, choices: ChoicesResult, layout: Layout): readonly Section[] {
  const { trace } = explained.verdict;
  const many = trace.states.length > 1;
  if (explained.why.kind === "fair")
    return [{ title: "Why the behaviour is fair", note: "", lines: whyLines(explained.why, layout) }];
  return [
    { title: `Failure ${whereOf(explained)}`, note: "", lines: whyLines(explained.why, layout) },
    { title: "Data flow to the failure", note: "", lines: flowLines(explained, layout) },
    {
      title: "Choices that force the failure",
      lines: choiceLines(choices, trace, layout),
      note: many
        ? `any behaviour of ${steps(trace.states.length - 1)} with these choices fails; _ is any value`
        : "any initial state with these values fails",
    },
  ];
}

/** Where a counterexample ends: `in state 3`. */
export function whereOf({ verdict }: Explained): string {
  const { length } = verdict.trace.states;
  if (verdict.kind === "violated" && verdict.of === "action-property" && length > 1)
    return `in the step from state ${length - 1} to state ${length}`;
  return `in state ${length}`;
}

/** What each step changes. */
export function pathText(explained: Explained, { color, width }: Style, sources: Sources): string {
  const layout = layoutOf(color, width, sources);
  return [layout.paint.strong("Changes in each step"), ...pathLines(explained, layout)].join("\n");
}

/** What fails, what it follows from, the choices; ends without a line break. */
export function explanationText(
  { explained, choices }: Explanation,
  { color, width }: Style,
  sources: Sources,
): string {
  const layout = layoutOf(color, width, sources);
  const { paint } = layout;
  const titleOf = ({ title, note }: Section): string =>
    paint.strong(title) + (note === "" ? "" : paint.faint(` (${note})`));
  return sections(explained, choices, layout)
    .map((section) => [titleOf(section), ...section.lines].join("\n"))
    .join("\n\n");
}
