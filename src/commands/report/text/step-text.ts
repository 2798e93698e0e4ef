// The text of `talus step`.
import type { Choice } from "../../../analysis/stepping/index.ts";
import type { Stepped } from "../../answer/answer.ts";
import type { Stop } from "../../answer/stepped.ts";
import { formatCount, plural } from "../../../base/format-count.ts";
import { changesAt, printTrace, readableEquation, type Trace } from "../../../core/trace/index.ts";
import { equalValues } from "../../../core/value/index.ts";
import { printState } from "../../../core/trace/print-trace.ts";
import { nameSteps } from "../../../analysis/explain/index.ts";
import { cut, type Layout, layoutOf, titleOf } from "./explain-layout.ts";
import { disabledLines } from "./explain-text.ts";
import { violationLines } from "./replay-text.ts";
import { essential, plain, type Section, titled } from "./section.ts";
import type { TextOptions } from "./to-text.ts";

/** The rows that the list of steps may fill without `full`, so that the state stays on the screen. */
const maxRows = 16;

/** Returns the result, the last state, and then either the ways to go on or the reason why a step was not taken. */
export function stepSections(answer: Stepped, options: TextOptions): readonly Section[] {
  const { model, trace, enabled, disabled, replay, stop } = answer;
  const layout = layoutOf(options.color, options.width, model.sources);
  const context = { ...options, sources: model.sources };
  const block = (title: string, lines: readonly string[]): readonly Section[] =>
    lines.length === 0 ? [] : [titled(`\n${layout.paint.strong(title)}\n${lines.join("\n")}\n`)];
  const listed = stop?.kind === "ambiguous" ? stop.fits : enabled;
  const isInitial = trace.states.length === 0;
  const listTitle = isInitial ? "Initial states" : stop?.kind === "ambiguous" ? "Fitting steps" : "Enabled steps";
  const findings = [
    ...(stop?.kind === "disabled" ? guardLines(stop.guards, layout) : []),
    ...violationLines(replay.violations, context, false),
    ...(replay.kind === "rejected" ? ["", `The behaviour leaves the model: ${replay.reason}.`] : []),
  ];
  return [
    essential(`${[leadOf(answer, layout), ...findings].join("\n")}\n`),
    ...(isInitial ? [] : [plain(`\n${stateText(answer, options, layout)}`)]),
    ...block(listTitle, choiceLines(listed, answer, options, layout)),
    ...block("Disabled actions", options.brief === true ? [] : guardLines(disabled, layout)),
  ];
}

/** Actions that fail for the same reason, such as all handlers of an empty set of messages, share its lines. */
function guardLines(actions: Stepped["disabled"], layout: Layout): readonly string[] {
  const blocks = actions.map((action) => disabledLines(action, layout, new Set()));
  const byReason = Map.groupBy(blocks, (lines) => lines.slice(1).join("\n"));
  return [...byReason.values()].flatMap((same) => [...same.map(([title]) => title), ...same[0].slice(1)]);
}

/** Returns the sentence that says the result. */
export function stepSentence({ trace: { states }, enabled, stop, isUnlisted }: Stepped): string {
  const here = `state ${states.length}`;
  if (stop?.kind === "failed" && stop.verdict.kind === "assumption") return "An assumption is false.";
  if (stop?.kind === "failed")
    return states.length === 0
      ? "The initial states cannot be computed."
      : `The steps from ${here} cannot be computed.`;
  if (stop?.kind === "invalid") return `${stop.step} was not taken.`;
  if (isUnlisted === true && stop?.kind !== "disabled") return unlistedSentence(states.length, stop);
  if (states.length === 0 && enabled.length === 0 && isUnlisted === undefined)
    return "No state satisfies the initial predicate.";
  if (stop?.kind === "disabled") {
    if (states.length === 0) return `No initial state satisfies ${stop.step}.`;
    if (stop.guards.length === 0) return `No step of the spec from ${here} satisfies ${stop.step}.`;
    return `${stop.step} is not enabled in ${here}.`;
  }
  const [example] = stop?.fits ?? enabled;
  if (states.length === 0) {
    const count = formatCount((stop?.fits ?? enabled).length);
    return `There are ${count} initial states to choose from. Begin with one, such as '${example.step}', or with a state predicate.`;
  }
  if (stop !== null)
    return `${stop.step} fits ${plural(stop.fits.length, "step")} from ${here}. Choose one by its number, or by its name, such as '${example.step}'.`;
  return enabled.length === 0
    ? `No step is enabled in ${here}.`
    : `${plural(enabled.length, "step")} ${enabled.length === 1 ? "is" : "are"} enabled in ${here}.`;
}

function unlistedSentence(states: number, stop: Extract<Stop, { kind: "ambiguous" }> | null): string {
  if (stop === null || stop.fits.length === 0)
    return states === 0
      ? "The initial states are too many to list. Begin with a state predicate that selects one."
      : `The steps from state ${states} are too many to list. Name one with its arguments, or by a formula.`;
  const count = `${stop.isPartial === true ? "at least " : ""}${plural(stop.fits.length, states === 0 ? "initial state" : "step")}`;
  return `${stop.step} fits ${count}${states === 0 ? "" : ` from state ${states}`}. Give more arguments, or a stronger formula.`;
}

function leadOf(answer: Stepped, { paint }: Layout): string {
  const { stop, enabled, isUnlisted } = answer;
  const color =
    stop === null ? (enabled.length === 0 && isUnlisted === undefined ? paint.warning : paint.good) : paint.error;
  return color(stepSentence(answer));
}

/** Shows the whole last state, with a mark on each changed variable; with `full`, every state. */
function stateText({ model, problem, trace }: Stepped, options: TextOptions, { paint }: Layout): string {
  const print = { ...options, sources: model.sources };
  if (options.full === true) return printTrace(trace, print);
  const last = trace.states.length - 1;
  const title = `State ${last + 1}: <${titleOf(nameSteps(problem, trace), last)}>`;
  return `${paint.strong(title)}\n${printState(trace, last, print)}`;
}

/** Lists choices with their numbers among all enabled steps, and with what tells them apart. */
function choiceLines(
  choices: readonly Choice[],
  { trace, enabled }: Stepped,
  { full }: TextOptions,
  layout: Layout,
): readonly string[] {
  const numbers = new Map(enabled.map((choice, i) => [choice, String(i + 1)]));
  const numberWidth = String(enabled.length).length;
  const effectOf = effects(trace, choices, layout.width);
  const { faint } = layout.paint;
  const linesOf = (choice: Choice, mayWrap: boolean): readonly string[] => {
    const outside = choice.outside.length === 0 ? "" : ` (outside ${choice.outside.join(", ")})`;
    // without a list of all steps, a number would select nothing
    const number = numbers.get(choice)?.padStart(numberWidth);
    const head = `  ${number === undefined ? choice.step.replace(/#\d+$/, "") : `${number}  ${choice.step}`}${outside}`;
    const effect = effectOf(choice);
    const line = `${head}  ${effect.join(", ")}`;
    if (mayWrap && line.length > layout.width)
      return [head, ...effect.map((part) => faint(cut(`${" ".repeat(numberWidth + 6)}${part}`, layout)))];
    const row = cut(line, layout);
    return [row.slice(0, head.length) + faint(row.slice(head.length))];
  };
  if (full === true || choices.length <= maxRows) {
    const detailed = choices.flatMap((choice) => linesOf(choice, true));
    if (full === true || detailed.length <= maxRows) return detailed;
  }
  const shown = fewOfEachAction(choices);
  const more = choices.length - shown.length;
  const rest = more === 0 ? [] : [faint(`  and ${formatCount(more)} more; --full lists them`)];
  return [...shown.flatMap((choice) => linesOf(choice, false)), ...rest];
}

/** Shares the rows among the actions. Each gets at least one. */
function fewOfEachAction(choices: readonly Choice[]): readonly Choice[] {
  const actions = [...Map.groupBy(choices, ({ action }) => action?.name).values()];
  for (let count = maxRows; ; count--) {
    const shown = actions.flatMap((steps) => steps.slice(0, count));
    if (shown.length <= maxRows || count === 1) return shown;
  }
}

/** Returns a function that describes a step by its changes, and an initial state by the variables that vary. */
function effects(trace: Trace, choices: readonly Choice[], width: number): (choice: Choice) => readonly string[] {
  const { variables } = trace;
  const last = trace.states.at(-1);
  if (last !== undefined)
    return ({ state }) => {
      const changes = changesAt({ variables, states: [last, state] }, 1, width - 10).flatMap(({ lines }) => lines);
      return changes.length === 0 ? ["(nothing changes)"] : changes;
    };
  const varies = (v: number): boolean =>
    choices.some(({ state }) => !equalValues(state.values[v], choices[0].state.values[v]));
  const shown = [...variables.keys()].filter(varies);
  return ({ state }) => shown.map((v) => readableEquation(variables[v], [], state.values[v]));
}
