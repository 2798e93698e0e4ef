import type { Checked, Induction } from "../../answer/answer.ts";
import { type Hypothesis, withoutVariables } from "../../../core/trace/index.ts";
import { assumedSentence, headline } from "../../answer/headline.ts";
import { falseLemmas, type LemmaTest } from "../../answer/lemma-test.ts";
import { describe, type Obligation } from "../../../proofs/induction/obligation.ts";
import { paintFor, type Sources } from "../../../core/diagnostic/index.ts";
import type { NamedExpr } from "../../../core/ir/ir.ts";
import { type Counterexample, isCounterexample } from "../../../semantics/verdict/verdict.ts";
import { explainObligation, lemmaSentence } from "../failing-lemmas.ts";
import { layoutOf } from "./explain-layout.ts";
import { whyLines } from "./explain-text.ts";
import type { Style } from "./style.ts";
import { displayedTrace, traceText } from "./trace-text.ts";
import { essential, plain, type Section, traceSections } from "./section.ts";

/** The maximum length of a conjunct whose text is quoted. */
const maxConjunctLength = 300;

/** Returns the part of `induct`'s output that follows the obligations. It says whether each failing lemma is false or
 *  weak, and shows a behaviour for each false one and the counterexamples to induction of the others. Those of a false
 *  lemma are shown only on request, since no strengthening removes them all. */
export function counterexampleSections(answer: Checked, induction: Induction, style: Style): readonly Section[] {
  const { obligations, candidate, lemmaTests = [] } = induction;
  const paint = paintFor(style.color);
  const refuted = falseLemmas(lemmaTests);
  const isRequested = (obligation: Obligation): boolean =>
    style.full === true ||
    (answer.details.explanation !== undefined && obligation.counterexamples.includes(answer.verdict));
  const isShown = (obligation: Obligation): boolean =>
    !refuted.some(({ lemma }) => lemma.name === obligation.conjunct.name) ||
    (isRequested(obligation) && obligation.kind !== "initiation");
  const sentence = (test: LemmaTest): string =>
    (test.status === "false" ? paint.error : paint.warning)(lemmaSentence(test));
  return [
    ...(lemmaTests.length === 0 ? [] : [plain(`\n${lemmaTests.map(sentence).join("\n")}\n`)]),
    ...refuted.flatMap(({ lemma, counterexample }) =>
      underTitle(
        paint.strong(`Behaviour that violates ${lemma.name}`),
        bodyLines(answer, lemma, counterexample, style),
      ),
    ),
    ...obligations
      .filter(isShown)
      .flatMap((obligation) => obligationSections(answer, obligation, candidate.name, style)),
  ];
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
