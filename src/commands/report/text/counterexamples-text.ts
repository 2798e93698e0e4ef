import type { Checked, Induction } from "../../answer/answer.ts";
import { type Hypothesis, withoutVariables } from "../../../core/trace/index.ts";
import { assumedSentence, headline } from "../../answer/headline.ts";
import { plural } from "../../../base/format-count.ts";
import { falseLemmas } from "../../answer/lemma-test.ts";
import { describe, type Obligation } from "../../../proofs/induction/obligation.ts";
import { paintFor, type Sources } from "../../../core/diagnostic/index.ts";
import type { NamedExpr } from "../../../core/ir/ir.ts";
import { type Counterexample, isCounterexample } from "../../../semantics/verdict/verdict.ts";
import { explainObligation } from "../failing-lemmas.ts";
import { layoutOf, placeNote } from "./explain-layout.ts";
import { whyLines } from "./explain-text.ts";
import type { Style } from "./style.ts";
import { displayedTrace, traceText } from "./trace-text.ts";
import { essential, plain, type Section, titled, traceSections } from "./section.ts";

/** The maximum length of a conjunct whose text is quoted. */
const maxConjunctLength = 300;

/** The number of failures that get a line each. */
const maxFailures = 8;

/** Returns the counterexamples of a failed induction: a behaviour for a false lemma, or else a counterexample to
 *  induction, and a line for each failure. `verbose` shows one for every failure. Those to the induction of a
 *  false lemma are shown only on request, since no strengthening removes them all. */
export function counterexampleSections(answer: Checked, induction: Induction, style: Style): readonly Section[] {
  const { obligations, candidate, lemmaTests = [] } = induction;
  const paint = paintFor(style.color);
  const refuted = falseLemmas(lemmaTests);
  const showsAll = style.verbose === true || style.full === true;
  const isExplained = (obligation: Obligation): boolean =>
    answer.details.explanation !== undefined && obligation.counterexamples.includes(answer.verdict);
  const isOfFalseLemma = ({ conjunct }: Obligation): boolean =>
    refuted.some(({ lemma }) => lemma.name === conjunct.name);
  const failed = obligations.filter(({ counterexamples }) => counterexamples.length > 0);
  const isShown = (obligation: Obligation): boolean => {
    if (isOfFalseLemma(obligation))
      return (style.full === true || isExplained(obligation)) && obligation.kind !== "initiation";
    return showsAll || isExplained(obligation) || (refuted.length === 0 && obligation === failed[0]);
  };
  const behaviours = showsAll ? refuted : refuted.slice(0, 1);
  // the list also names the failure that is shown, whose title may have scrolled away
  const listed = showsAll || failed.every(isShown) ? [] : failed;
  return [
    ...behaviours.flatMap(({ lemma, counterexample }) =>
      underTitle(
        paint.strong(`Behaviour that violates ${lemma.name}`),
        bodyLines(answer, lemma, counterexample, style),
      ),
    ),
    ...failed.filter(isShown).flatMap((obligation) => obligationSections(answer, obligation, candidate.name, style)),
    ...failureSections(listed, answer, style),
  ];
}

function failureSections(failed: readonly Obligation[], { model }: Checked, style: Style): readonly Section[] {
  if (failed.length === 0) return [];
  const layout = layoutOf(style.color, style.width, model.sources);
  const lines = failed
    .slice(0, maxFailures)
    .map((obligation) => `  ${failureText(obligation)}${placeNote(obligation.conjunct.expr.span, layout)}`);
  const more = failed.length > lines.length ? [`  and ${failed.length - lines.length} more`] : [];
  const title = `${layout.paint.strong("Failing obligations")}${layout.paint.faint(" (--verbose shows each counterexample)")}`;
  return [plain("\n"), titled(`${[title, ...lines, ...more].join("\n")}\n`)];
}

function failureText({ kind, conjunct: { name }, action, steps }: Obligation): string {
  if (kind === "safety") return `The candidate does not imply ${name}`;
  if (kind === "consecution") return `${action ?? "Next"} does not preserve ${name}`;
  return steps === 0 ? `Init does not imply ${name}` : `${name} fails ${plural(steps, "step")} after Init`;
}

const underTitle = (title: string, lines: readonly string[]): readonly Section[] => [
  essential(`\n${title}\n`),
  ...traceSections(`${lines.join("\n")}\n`, false),
];

/** Shows the counterexamples of one obligation, each under a title. */
function obligationSections(
  answer: Checked,
  obligation: Obligation,
  candidate: string,
  style: Style,
): readonly Section[] {
  const { counterexamples, conjunct } = obligation;
  const kind = obligation.kind === "initiation" ? "Counterexample" : "Counterexample to induction";
  return counterexamples.flatMap((verdict, i) => {
    const number = counterexamples.length > 1 ? ` ${i + 1}` : "";
    const title = `${kind}${number} for ${describe(obligation, candidate)}`;
    const body = isCounterexample(verdict) ? bodyLines(answer, conjunct, verdict, style) : [`  ${headline(verdict)}`];
    return underTitle(paintFor(style.color).strong(title), body);
  });
}

/** A saved trace spells out the inferred types. The text has shown them already. */
function withNamedTypes(hypothesis: Hypothesis, induction: Induction | undefined): Hypothesis {
  if (induction?.addedTypes === undefined) return hypothesis;
  return {
    ...hypothesis,
    candidate: hypothesis.candidate.toSpliced(0, induction.missing.length, induction.addedTypes),
  };
}

/** Shows one counterexample: the violated claim, the states, and the failing subformulas with their witnesses. */
function bodyLines(answer: Checked, conjunct: NamedExpr, verdict: Counterexample, style: Style): readonly string[] {
  const { problem, model } = answer;
  const { hypothesis, variables: all, states } = verdict.trace;
  const paint = paintFor(style.color);
  const { why, variables } =
    problem === null || verdict.kind !== "violated"
      ? { why: null, variables: all }
      : explainObligation(problem, conjunct, verdict, model.sources);
  // A counterexample to induction (one with a `hypothesis`) has arbitrary values, so hide the irrelevant variables.
  const showsAll = hypothesis === undefined || style.full === true || problem?.alias !== null;
  const hidden = showsAll ? [] : all.filter((name) => !variables.includes(name));
  const isExplainedLater = answer.details.explanation !== undefined && verdict === answer.verdict; // by `--explain`
  const claim =
    verdict.kind === "violated"
      ? `In the last state ${conjunct.name} is false${textOf(conjunct, model.sources)}`
      : headline(verdict, { isTitled: true });
  return [
    `  ${claim}`,
    ...(hypothesis === undefined ? [] : [`  ${assumedSentence(withNamedTypes(hypothesis, answer.details.induction))}`]),
    "",
    traceText(withoutVariables(displayedTrace(answer, verdict.trace, style), hidden), style, model).trimEnd(),
    ...(hidden.length === 0 ? [] : ["", paint.faint(`Not read here: ${hidden.join(", ")} (--full shows them).`)]),
    ...(why === null || isExplainedLater
      ? []
      : [
          "",
          paint.strong(`Failure in state ${states.length}`),
          ...whyLines(why, layoutOf(style.color, style.width, model.sources)),
        ]),
  ];
}

/** Returns the end of the sentence about a conjunct: its text on one line, or only a full stop if that is too long. */
function textOf(conjunct: NamedExpr, sources: Sources): string {
  const { file, start, end } = conjunct.expr.span;
  const text = sources.get(file)?.slice(start, end).replaceAll(/\s+/g, " ") ?? "";
  return text === "" || text.length > maxConjunctLength ? "." : `: ${text}`;
}
