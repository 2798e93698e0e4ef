import type { Sources } from "../../../core/diagnostic/index.ts";
import type {
  ChoicesResult,
  DisabledAction,
  Erring,
  Explained,
  ForcedState,
  NamedValue,
  Reason,
  Refinement,
  TracePlace,
  Why,
  WhyFair,
} from "../../../analysis/explain/index.ts";
import type { Explanation } from "../../answer/answer.ts";
import { actionSentences, fairnessSentences, starvationSentences } from "../fairness.ts";
import { steps } from "../../answer/headline.ts";
import type { Style } from "./style.ts";
import {
  changeLines,
  changesAt,
  changesOf,
  inReadingOrder,
  type PlaceChange,
  readablePlace,
  readableValue,
  shortAction,
  shortenAmong,
  type Trace,
} from "../../../core/trace/index.ts";
import { printValue, type Value } from "../../../core/value/index.ts";
import { typedAs } from "../../../core/value/notation.ts";
import { faultLines, raceLines } from "./events-text.ts";
import { cut, inset, type Layout, layoutOf, placeName, placeNote, stateHead, valueLine } from "./explain-layout.ts";
import { flowLines } from "./flow-text.ts";
import { essential, plain, type Section as TextSection, titled } from "./section.ts";

const mark = `${" ".repeat(5)}* `;

/** The behaviour as what each step changes; the first state with one line a variable. `*` marks what the error follows
 *  from. */
export function pathLines({ named: trace, flow, guards }: Explained, layout: Layout): readonly string[] {
  const decided = new Map<number, readonly TracePlace[]>(
    guards.enabling.map(({ state, writes, inputs, resets }) => [
      state,
      inputs.length === 0
        ? [...resets, ...writes.filter(({ change }) => change?.isMessage === true && change.kind === "gains")]
        : writes,
    ]),
  );
  for (const { state, writes } of guards.sends) decided.set(state, [...flow[state].fresh, ...writes]);
  return trace.states.flatMap((_, i) => {
    const changes = i === 0 ? initialParts(trace, layout) : changesAt(trace, i, layout.width - inset.length);
    const shown = changes.flatMap(({ place, lines }) => {
      const marked = i > 0 && (decided.get(i) ?? flow[i].fresh).some((p) => touches(place, placeName(p, trace)));
      if (!marked) return lines.map((line) => `${inset}${line}`);
      return lines.map((line, j) => layout.paint.changed(`${j === 0 ? mark : inset}${line}`));
    });
    return [
      ...(i === trace.loop && i < trace.states.length - 1 ? [layout.paint.faint("     The loop starts here:")] : []),
      stateHead(i, trace, layout),
      ...(shown.length === 0 ? [layout.paint.faint(`${inset}(stuttering step)`)] : shown),
      ...(i === trace.states.length - 1 ? loopEnd(trace, layout) : []),
    ];
  });
}

/** How a lasso goes on after its last state. */
function loopEnd({ states, loop, back }: Trace, layout: Layout): readonly string[] {
  if (loop === undefined) return [];
  if (loop === states.length - 1) return [layout.paint.faint("     Stuttering forever")];
  const action = back == null ? "" : `: ${shortAction(back, layout.width - 30)}`;
  return [layout.paint.faint(`     Back to state ${loop + 1}${action}`)];
}

/** The variables of the first state. */
function initialParts(trace: Trace, layout: Layout): readonly PlaceChange[] {
  return trace.variables.map((place, v) => ({
    place,
    lines: [valueLine(place, trace.states[0].values[v], layout)],
  }));
}

/** One of two places is inside the other. */
function touches(a: string, b: string): boolean {
  const [short, long] = a.length <= b.length ? [a, b] : [b, a];
  return long.startsWith(short) && (long.length === short.length || /^[.[]/.test(long.slice(short.length)));
}

/** A process that does not starve has its disabled actions listed only if they are this few. */
const maxOtherParts = 3;

export const badPrefixTitle = "Failure, whatever follows";

/** Why the end is wrong. */
export function whyLines(why: Why, layout: Layout): readonly string[] {
  const told = new Set<string>();
  switch (why.kind) {
    case "property":
      return why.refinement === undefined
        ? reasonLines(why.reason, 1, layout, told)
        : refinementLines(why.refinement, layout);
    case "deadlock":
      return why.actions.length === 0
        ? ["  Next has no action"]
        : why.actions.flatMap((a) => disabledLines(a, layout, told));
    case "fair":
      if (why.prefix !== undefined)
        return why.prefix.flatMap(({ where, reason }, i, facts) => [
          ...(where === facts[i - 1]?.where ? [] : [`  ${where}`]),
          ...reasonLines(reason, 2, layout, new Set()),
        ]);
      return why.fair.kind === "idle"
        ? idleLines(why.fair, layout, told)
        : fairnessSentences(why.fair).map((line) => `  ${line}`);
    case "error":
      return why.erring === null
        ? [`  ${why.diagnostic.message}${placeNote(why.diagnostic.span, layout)}`]
        : erringLines(why.erring, why.diagnostic.message, layout, told);
  }
}

/** Says why each fairness condition is idle. If the likely cause is an action without one, it omits their guards. */
function idleLines(fair: WhyFair, layout: Layout, told: Set<string>): readonly string[] {
  const sentences = actionSentences(fair);
  const general = fairnessSentences(fair).map((line) => `  ${line}`);
  if (sentences[0].idle === null) return general;
  if (fair.unreachableGoal !== undefined) {
    const disabled = sentences.flatMap(({ idle }) => (idle === null || idle.starves === false ? [] : idle.parts));
    return [...general, ...disabled.flatMap((part) => disabledLines(part, layout, told))];
  }
  return sentences.flatMap(({ sentence, idle }) => {
    const parts = idle === null || (idle.starves === false && idle.parts.length > maxOtherParts) ? [] : idle.parts;
    return [`  ${sentence}`, ...parts.flatMap((part) => disabledLines(part, layout, told))];
  });
}

/** The abstract state with what the step changes in it, then the nearest abstract action. */
function refinementLines(refinement: Refinement, layout: Layout): readonly string[] {
  const { module, variables, others } = refinement;
  const { paint, width } = layout;
  const state = variables.flatMap(({ name, before, after }) => {
    const line = (value: Value | null, note: string): string =>
      inset +
      (value === null ? `${name} has no value` : valueLine(name, value, { ...layout, width: width - 13 })) +
      paint.faint(`  (${note})`);
    const changes = before === null || after === null ? null : changesOf(before, after);
    if (changes?.length === 0) return [line(before, "unchanged")];
    const isCut = [before, after].some(
      (value) => value !== null && `${inset}${name} = ${printValue(value)}`.length > width - 13,
    );
    const details = (isCut ? (changes ?? []) : []).flatMap((c) =>
      changeLines(readablePlace(name, c.path), c, width - inset.length - 2),
    );
    return [line(before, "before"), line(after, "after"), ...details.map((text) => `${inset}  ${text}`)];
  });
  return [
    `  The step is not a step of ${module}. The abstract state:`,
    ...state,
    ...nearestActionLines(refinement, layout),
    ...(others.length === 0 ? [] : [paint.faint(cut(`  Further off: ${others.join(", ")}`, layout))]),
  ];
}

/** Names the abstract action that comes nearest to allowing a step, and says why it does not. */
export function nearestActionLines({ action, reasons }: Refinement, layout: Layout): readonly string[] {
  const told = new Set<string>();
  return [
    `  Nearest action: ${layout.paint.strong(cut(action, layout))}`,
    ...reasons.flatMap((reason) => reasonLines(reason, 2, layout, told)),
  ];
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
    const bound = reason.bound.map((b) => `${b.name} = ${readableValue(b.value)}`).join(", ");
    const others = reason.others === 0 ? "" : paint.faint(` (and for ${reason.others} more)`);
    const { named } = reason;
    const place = named?.truth === false && named.span !== undefined ? placeNote(named.span, layout) : "";
    const name = named === null ? [] : [`${indent}${word(named.truth, layout)}  ${named.text}${place}`];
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
    ...(reason.mismatch?.map((line) => `${indent}${inset}${line}`) ?? valueLines(reason.values, depth, layout, told)),
  ];
}

function word(truth: boolean | null, { paint }: Layout): string {
  return truth === true ? paint.good("holds") : paint.error("fails");
}

const minValueWidth = 20;

function valueLines(
  values: readonly NamedValue[],
  depth: number,
  layout: Layout,
  told: Set<string>,
): readonly string[] {
  const margin = `${"  ".repeat(depth)}${inset}`;
  const all = values.map(({ text, value }) => inReadingOrder(typedAs(text, value)));
  const lines = values.map(({ text }, i) => `${text} = ${printValue(all[i])}`);
  const cutLines = lines.map((line) => cut(margin + line, layout));
  // two long values must not be cut before they differ
  const room = (i: number): number => layout.width - margin.length - values[i].text.length - " = ".length;
  const visible = (i: number, j: number): string => printValue(all[j]).slice(0, Math.max(0, room(i) - "...".length));
  const isAmbiguous = (i: number): boolean =>
    room(i) > minValueWidth &&
    all.some((_, j) => visible(i, j) === visible(i, i) && printValue(all[j]) !== printValue(all[i]));
  const shown = lines.flatMap((line, i) => {
    if (told.has(line)) return [];
    return isAmbiguous(i) ? `${margin}${values[i].text} = ${shortenAmong(all[i], all, room(i))}` : cutLines[i];
  });
  lines.forEach((line) => told.add(line));
  return shown;
}

/** The choices that force the error, one line a state; those that do not matter are left out. */
export function choiceLines(
  choices: ChoicesResult,
  { verdict: { trace }, named }: Explained,
  layout: Layout,
): readonly string[] {
  if (choices.kind === "unknown") return [`  unknown: ${choices.reason}`];
  const lines = choices.choices.flatMap((s, k) => {
    // The claim is about the label, so the inner action only stands beside it.
    const inner = named.states[k].action;
    const here = inner === null || inner.name === trace.states[k].action?.name ? "" : ` (here ${inner.name})`;
    const parts = [...(s.action ? [choiceText(s, k, trace) + here] : []), ...s.facts.map((f) => f.readable)];
    return parts.length === 0 ? [] : [cut(`${String(k + 1).padStart(4)} ${parts.join(", ")}`, layout)];
  });
  return lines.length === 0 ? ["  none: the failure is unavoidable"] : lines;
}

/** The step, with `_` for arguments that do not matter. */
export function choiceText(state: ForcedState, k: number, trace: Trace): string {
  const { action } = trace.states[k];
  const args = action?.arguments.map((a, i) => (state.arguments.includes(i) ? readableValue(a.value) : "_")) ?? [];
  return `${action?.name ?? "a step"}${args.length === 0 ? "" : `(${args.join(", ")})`}`;
}

interface Section {
  readonly title: string;
  readonly note: string;
  readonly lines: readonly string[];
  readonly isFailure?: true;
  /** It needs a solver, so a partial result lacks its lines. */
  readonly isLate?: true;
}

/** The parts of an explanation, in the order in which they are read: what fails, what it follows from, what forces it.
 *  Of a violated liveness property: the goal that it misses, and why the behaviour is fair. */
export function sections(explained: Explained, choices: ChoicesResult, layout: Layout): readonly Section[] {
  const { trace } = explained.verdict;
  const many = trace.states.length > 1;
  const faults = faultLines(explained, layout);
  const messages =
    faults.length === 0 ? [] : [{ title: "Messages", note: "duplicated, lost or overtaken", lines: faults }];
  if (explained.why.kind === "fair" && explained.why.prefix?.length)
    return [{ title: badPrefixTitle, note: "", lines: whyLines(explained.why, layout), isFailure: true }, ...messages];
  if (explained.why.kind === "fair") {
    const { starvation } = explained.why;
    const missed = (starvation === undefined ? [] : starvationSentences(starvation)).map((line) => `  ${line}`);
    const fair = { title: "Why the behaviour is fair", note: "", lines: whyLines(explained.why, layout) };
    return [
      ...(missed.length === 0
        ? []
        : [{ title: "Failure in the loop", note: "", lines: missed, isFailure: true } as const]),
      ...messages,
      ...(fair.lines.length === 0 ? [] : [fair]),
    ];
  }
  const races = { title: "Races", note: "a write between a read and its use", lines: raceLines(explained, layout) };
  return [
    { title: `Failure ${whereOf(explained)}`, note: "", lines: whyLines(explained.why, layout), isFailure: true },
    ...messages,
    ...(races.lines.length === 0 ? [] : [races]),
    { title: "Data flow to the failure", note: "", lines: flowLines(explained, layout) },
    {
      title: "Choices that force the failure",
      lines: choiceLines(choices, explained, layout),
      isLate: true,
      note: many
        ? `any behaviour of ${steps(trace.states.length - 1)} with these choices fails; _ is any value`
        : "any initial state with these values fails",
    },
  ];
}

/** Where a counterexample ends: `in state 3`. */
export function whereOf({ verdict }: Pick<Explained, "verdict">): string {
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

/** What fails, what it follows from, the choices; each after an empty line. */
export function explanationSections(
  { explained, choices }: Explanation,
  { color, width }: Style,
  sources: Sources,
): readonly TextSection[] {
  const layout = layoutOf(color, width, sources);
  const { paint } = layout;
  const titleOf = ({ title, note }: Section): string =>
    paint.strong(title) + (note === "" ? "" : paint.faint(` (${note})`));
  return sections(explained, choices, layout).flatMap((section) => {
    const text = `${[titleOf(section), ...section.lines].join("\n")}\n`;
    return [plain("\n"), { ...(section.isFailure === true ? essential : titled)(text), isLate: section.isLate }];
  });
}
