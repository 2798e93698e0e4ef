import { isBuiltIn } from "../../../base/span.ts";
import {
  type Paint,
  paintFor,
  renderDiagnostic,
  renderDiagnostics,
  renderPlace,
  type Sources,
} from "../../../core/diagnostic/index.ts";
import { type Verdict, isSuccess, isCounterexample } from "../../../semantics/verdict/verdict.ts";
import type { Checked, Details } from "../../answer/answer.ts";
import { plural } from "../../../base/format-count.ts";
import { hasGivenUp } from "../../answer/has-given-up.ts";
import { headline, steps, whyUnknown } from "../../answer/headline.ts";
import { traceOf } from "../to-json.ts";
import { trustedProgram, trustLines, sizesLines } from "../qualifications.ts";
import type { Style } from "./style.ts";
import { displayedTrace, lastStepText, traceText } from "./trace-text.ts";
import { leadSentence } from "../../answer/lead-sentence.ts";
import { essential, opening, plain, type Section, textOf, traceSections } from "./section.ts";
import type { SearchEnd } from "../../../analysis/explain/index.ts";
import { shorten, type Trace } from "../../../core/trace/index.ts";
import { lastStateSections } from "./last-state-text.ts";
import { layoutOf } from "./explain-layout.ts";
import { disabledLines } from "./explain-text.ts";
import { causeOf } from "./cause-text.ts";
import { constraintSections } from "./constraint-text.ts";
import { extentOf } from "./engines-text.ts";

/** Formats the verdicts of an answer, each with its reason and counterexample. One sentence stands for an `unknown` and
 *  the verdicts after it, where a second headline would read as a success. A `holds` is omitted next to a proof or an error. */
export function verdictSections(answer: Checked, style: Style): readonly Section[] {
  const { verdict, others, details } = answer;
  if (verdict.kind === "unknown") {
    const shown = others.filter(({ kind }) => kind === "unknown" || details.engines === undefined);
    const reasons = shown.flatMap((other) => reasonLines(other, answer, style));
    return [...sectionsOf(verdict, 0, answer, style), ...reasons.map((line) => plain(`${line}\n`))];
  }
  const verdicts = [verdict, ...others];
  const isCovered = !isSuccess(verdict) || verdicts.some((v) => v.kind === "unknown" || v.kind === "proved");
  const isInTable = (v: Verdict): boolean => v.kind === "unknown" && details.hasKeptGoing === true;
  const printed = verdicts.filter((v) => (!isCovered || v.kind !== "holds") && !isInTable(v));
  const further = (details.furtherErrors ?? []).map((error) => `Also: ${headline(error)}\n`);
  return [
    ...printed.flatMap((one, i) => [plain(i === 0 ? "" : "\n"), ...sectionsOf(one, i, answer, style)]),
    ...(further.length === 0 ? [] : [essential(`${further.join("")}--out DIR writes every trace.\n`)]),
  ];
}

export const verdictsText = (answer: Checked, style: Style): string => textOf(verdictSections(answer, style));

function sectionsOf(verdict: Verdict, index: number, answer: Checked, style: Style): readonly Section[] {
  const paint = paintFor(style.color);
  const trace = traceOf(verdict);
  const isFirst = index === 0; // the details of an answer are about its first verdict
  const title = !isFirst && trace !== null ? `Counterexample ${index + 1}: ` : "";
  const color = hasGivenUp(answer) ? paint.warning : colorOf(verdict, paint);
  const { end } = answer.details;
  const head = [
    `${title}${color(sentence(verdict, answer, style))}`,
    ...(isFirst && hasGivenUp(answer) ? [acceptSentence(answer)] : []),
    ...(isFirst ? [...beyondLines(answer, paint), ...trustLines(trustedProgram(verdict, answer.solver))] : []),
    ...(verdict.kind === "proved" ? sizesLines(verdict, answer) : []),
  ].join("\n");
  const below = [
    ...reasonLines(verdict, answer, style),
    ...(isFirst && end !== undefined ? searchEndLines(end, style, answer.model.sources) : []),
  ];
  const rest = `${below.map((line) => `\n${line}`).join("")}\n${trace === null ? "" : "\n"}`;
  const lead = isFirst ? opening(head, rest) : essential(head + rest);
  return trace === null ? [lead] : [lead, ...evidenceSections(verdict, trace, isFirst, answer, style)];
}

/** Shows the trace of a verdict, its last state, and its cause unless an explanation follows. */
function evidenceSections(
  verdict: Verdict,
  trace: Trace,
  isFirst: boolean,
  answer: Checked,
  style: Style,
): readonly Section[] {
  const { length } = trace.states;
  const { end, explanation } = answer.details;
  // The trace of a trace-validation spec is as long as its log, and only its end is of interest.
  const showsOnlyEnd = isFirst && end !== undefined && length > 1 && style.full !== true;
  const displayed = displayedTrace(answer, trace, style);
  const shown = (showsOnlyEnd ? lastStepText : traceText)(displayed, style, answer.model);
  const error = isCounterexample(verdict) && !showsOnlyEnd ? verdict : null;
  const cause = error && causeOf(error, answer, style);
  const isExplainedLater = isFirst && explanation !== undefined && "explained" in explanation;
  const notes = [
    ...(style.verbose === true
      ? [`${plural(length, "state")}, ${steps(length - 1)}; replayed by the explicit evaluator.`]
      : []),
    ...(showsOnlyEnd ? [`--full shows all ${length} states.`] : []),
  ];
  return [
    ...traceSections(shown, trace.loop !== undefined),
    ...(cause?.replacesLastState === false ? lastStateSections(answer, displayed, error, style) : []),
    plain(notes.length === 0 ? "" : `\n${paintFor(style.color).faint(notes.join(" "))}\n`),
    ...(isExplainedLater ? [] : (cause?.sections ?? [])),
    ...constraintSections(verdict, answer),
  ];
}

/** Names the length with which a run that has given up would have passed. */
export function acceptSentence({ command, verdict }: Checked): string {
  const option = `--length ${Math.max(0, "depth" in verdict ? verdict.depth : 0)}`;
  return `To accept this depth as a pass, ${command === "merge" ? "split with" : "add"} ${option}.`;
}

/** An error beyond the bound is printed directly below the verdict, so that nobody reads only the success. */
function beyondLines({ details: { beyond } }: Checked, paint: Paint): readonly string[] {
  return beyond === undefined ? [] : [paint.warning(`Warning, beyond the bound: ${headline(beyond)}`)];
}

function sentence(verdict: Verdict, answer: Checked, style: Style): string {
  const { problem, details } = answer;
  const isListed = style.brief !== true && style.verbose !== true;
  if (verdict.kind === "unknown")
    return verdict === answer.verdict ? leadSentence(answer, { isListed }) : `Unknown: ${whyUnknown(verdict)}.`;
  if (verdict.kind === "holds" && hasGivenUp(answer)) return `Incomplete. ${leadSentence(answer, { isListed })}`;
  const sample = details.engines?.map((one) => (one.verdict?.kind === "holds" ? one.verdict.sampled : undefined));
  const hiddenInput = sample?.find((input) => input !== undefined);
  if (verdict.kind === "holds" && details.completion !== undefined && hiddenInput && verdict.sampled === undefined)
    return `${leadSentence(answer, { isListed })} The explicit search has finished, but the spec depends on ${hiddenInput}.`;
  if (verdict.kind !== "holds" || problem?.init !== null)
    return headline(verdict, { brief: true, isListed, extent: extentOf(answer) });
  return problem.program.assumptions.length === 0
    ? "Nothing was checked."
    : "The assumptions hold; there is no INIT and NEXT, so no behaviour was checked.";
}

/** Returns the lines between the headline and the trace: the failing conjunct, or the diagnostic with its location. */
function reasonLines(verdict: Verdict, answer: Checked, style: Style): readonly string[] {
  const { sources } = answer.model;
  switch (verdict.kind) {
    case "violated":
      return verdict.conjunct === null ? [] : [`  Violated conjunct: ${verdict.conjunct.replaceAll(/\s*\n\s*/g, " ")}`];
    case "assumption":
    case "assert":
    case "evaluation-error":
      return [renderDiagnostic(verdict.diagnostic, sources, style)];
    case "error":
      return [renderDiagnostics(verdict.diagnostics, sources, style)];
    case "unknown":
      return [
        ...(verdict.cause === "encoding" ? [`  So far, ${verdict.detail}:`] : []),
        ...(verdict.span === undefined || isBuiltIn(verdict.span) ? [] : [renderPlace(verdict.span, sources, style)]),
      ];
    default:
      return [];
  }
}

function colorOf(verdict: Verdict, paint: Paint): (text: string) => string {
  if (isSuccess(verdict)) return paint.good;
  return verdict.kind === "unknown" ? paint.warning : paint.error;
}

/** Explains why a trace-validation spec in TLC's style has stopped. It shows the log entry that the spec cannot match,
 *  and why the closest actions are disabled. If the search queue is not empty, several states match the log; it then
 *  says how to check whether any behaviour matches all of it. */
export function searchEndLines({ queue, next, actions }: SearchEnd, style: Style, sources: Sources): readonly string[] {
  const layout = layoutOf(style.color, style.width, sources);
  const entryWidth = 3 * style.width; // about three lines
  const nextEntry = next === null ? [] : [`  ${next.text} = ${shorten(next.value, entryWidth)}`];
  if (queue > 0)
    return [
      ...nextEntry,
      `  More than one state matches the log. To check whether any behaviour matches the whole log, write TLCGet("queue") # 0.`,
    ];
  const explained = new Set<string>();
  return [
    ...(next === null ? [] : [`  No step matches ${next.text}:`, `    ${shorten(next.value, entryWidth)}`]),
    ...(actions.length === 0 ? [] : ["", ...actions.flatMap((action) => disabledLines(action, layout, explained))]),
  ];
}

/** Returns one line with the verdict for each combination of constants. `candidate` names the candidate invariant of
 *  `induct`, whose verdicts are about that candidate and not about the spec. */
export function sweepText(sweep: NonNullable<Details["sweep"]>, { color }: Style, candidate: string | null): string {
  const paint = paintFor(color);
  const names = sweep.map(({ constants }) => constants.join(", "));
  const width = Math.max(...names.map((name) => name.length));
  const lines = sweep.map(({ verdict }, i) => {
    const text = verdictSentence(verdict, candidate);
    const trust = "restsOn" in verdict ? " The proof rests on the first-order encoding and Z3." : "";
    return `${names[i].padEnd(width)}  ${isCounterexample(verdict) ? paint.error(text) : text}${trust}\n`;
  });
  return lines.join("");
}

function verdictSentence(verdict: Verdict, candidate: string | null): string {
  if (candidate === null) return headline(verdict);
  if (verdict.kind === "proved") return `${candidate} is an inductive invariant.`;
  // a single state of the candidate refutes neither initiation nor consecution
  if (verdict.kind === "violated" && verdict.trace.hypothesis !== undefined && verdict.trace.states.length === 1)
    return `${candidate} does not imply ${verdict.property}.`;
  return isCounterexample(verdict) ? `${candidate} is not an inductive invariant.` : headline(verdict);
}
