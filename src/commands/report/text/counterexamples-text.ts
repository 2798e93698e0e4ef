import type { Checked, Induction } from "../../answer/answer.ts";
import { type Hypothesis, withoutVariables } from "../../../core/trace/index.ts";
import { assumedSentence, headline } from "../../answer/headline.ts";
import { falseLemmas } from "../../answer/lemma-test.ts";
import { describe, type Obligation } from "../../../proofs/induction/obligation.ts";
import { undefinedAction } from "../../induct/undefined-action.ts";
import { paintFor, renderPlace, type Sources } from "../../../core/diagnostic/index.ts";
import type { NamedExpr } from "../../../core/ir/ir.ts";
import { type Counterexample, isCounterexample } from "../../../semantics/verdict/verdict.ts";
import { explainObligation } from "../failing-lemmas.ts";
import { layoutOf } from "./explain-layout.ts";
import { whyLines } from "./explain-text.ts";
import type { Style } from "./style.ts";
import { displayedTrace, traceText } from "./trace-text.ts";
import { shortName, standIn } from "./short-name.ts";
import { essential, type Section, traceSections } from "./section.ts";
import { isProperty } from "../../../proofs/induction/is-property.ts";

/** The maximum length of a conjunct whose text is quoted. */
const maxConjunctLength = 300;

/** Returns the counterexample that a failed induction shows first: a behaviour for a lemma that was refuted at once, or
 *  else a counterexample to induction. Those of a false lemma are left out, since no strengthening removes them all. */
export function firstCounterexample(answer: Checked, induction: Induction, style: Style): readonly Section[] {
  const refuted = falseLemmas(induction.lemmaTests).find(({ lemma }) => refutedFirst(induction).includes(lemma.name));
  if (refuted !== undefined) return behaviourSections(answer, refuted, style);
  const shown = firstShown(induction);
  return shown === undefined ? [] : obligationSections(answer, shown, induction, style);
}

/** Returns the lemmas whose behaviour may come first: those that were refuted at once, within the user's focus. */
const refutedFirst = ({ first }: Induction): readonly string[] =>
  first?.refuted.filter((name) => name === (first.focused ?? name)) ?? [];

function firstShown(induction: Induction): Obligation | undefined {
  const { obligations, first } = induction;
  if (first === undefined) return obligations.find(({ counterexamples }) => counterexamples.length > 0);
  return refutedFirst(induction).length > 0 ? undefined : obligations[first.target];
}

/** Returns the counterexample that the conjectures aim at or the user has chosen, if a behaviour was shown in its place. */
export function aimedCounterexample(answer: Checked, induction: Induction, style: Style): readonly Section[] {
  const shown = shownForConjectures(induction);
  return shown === undefined ? [] : obligationSections(answer, shown, induction, style);
}

function shownForConjectures(induction: Induction): Obligation | undefined {
  const { obligations, first, suggestions } = induction;
  const target = obligations[first?.target ?? -1];
  // for a failure in Init, the behaviour is the counterexample
  const isChosen = first?.focused !== undefined && target.kind !== "initiation";
  return refutedFirst(induction).length > 0 && (isChosen || (suggestions?.lemmas.length ?? 0) > 0) ? target : undefined;
}

/** Returns the counterexamples that follow the conjectures: a behaviour if only the searches have found a false lemma,
 *  and the counterexample that `--explain` is about. */
export function laterCounterexamples(answer: Checked, induction: Induction, style: Style): readonly Section[] {
  const { first, lemmaTests } = induction;
  const wanted = falseLemmas(lemmaTests).filter(({ lemma }) => lemma.name === (first?.focused ?? lemma.name));
  const refuted = first !== undefined && refutedFirst(induction).length === 0 ? wanted.slice(0, 1) : [];
  const shown = firstShown(induction) ?? shownForConjectures(induction);
  const explained = induction.obligations.filter(
    (obligation) => isExplained(answer, obligation) && obligation !== shown && obligation.kind !== "initiation",
  );
  return [
    ...refuted.flatMap((test) => behaviourSections(answer, test, style)),
    ...explained.flatMap((obligation) => obligationSections(answer, obligation, induction, style)),
  ];
}

/** Returns a behaviour for each false lemma, and the counterexamples to induction of the others. `full` adds those of the
 *  false ones. */
export function allCounterexamples(answer: Checked, induction: Induction, style: Style): readonly Section[] {
  const refuted = falseLemmas(induction.lemmaTests);
  const isShown = (obligation: Obligation): boolean =>
    !refuted.some(({ lemma }) => lemma.name === obligation.conjunct.name) ||
    ((style.full === true || isExplained(answer, obligation)) && obligation.kind !== "initiation");
  return [
    ...refuted.flatMap((test) => behaviourSections(answer, test, style)),
    ...induction.obligations.filter(isShown).flatMap((one) => obligationSections(answer, one, induction, style)),
  ];
}

const isExplained = ({ details, verdict }: Checked, { counterexamples }: Obligation): boolean =>
  details.explanation !== undefined && counterexamples.includes(verdict);

function behaviourSections(
  answer: Checked,
  { lemma, counterexample }: ReturnType<typeof falseLemmas>[number],
  style: Style,
): readonly Section[] {
  const title = paintFor(style.color).strong(`Behaviour that violates ${lemma.name}`);
  return underTitle(title, bodyLines(answer, lemma, counterexample, style));
}

const underTitle = (title: string, lines: readonly string[]): readonly Section[] => [
  essential(`\n${title}\n`),
  ...traceSections(`${lines.join("\n")}\n`, false),
];

/** Shows the counterexamples of one obligation, each under a title. */
function obligationSections(
  answer: Checked,
  obligation: Obligation,
  { candidate }: Induction,
  style: Style,
): readonly Section[] {
  const { counterexamples, conjunct } = obligation;
  const kind = obligation.kind === "initiation" ? "Counterexample" : "Counterexample to induction";
  return counterexamples.flatMap((verdict, i) => {
    const number = counterexamples.length > 1 ? ` ${i + 1}` : "";
    const title = `${kind}${number} for ${describe(obligation, shortName(candidate))}`;
    const body = isCounterexample(verdict) ? bodyLines(answer, conjunct, verdict, style) : [`  ${headline(verdict)}`];
    return underTitle(paintFor(style.color).strong(title), body);
  });
}

/** A saved trace spells out the candidate and its inferred types. The text has shown them already. */
function abbreviated(hypothesis: Hypothesis, induction: Induction | undefined): Hypothesis {
  if (induction !== undefined && shortName(induction.candidate) === standIn)
    return { ...hypothesis, candidate: [standIn] };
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
  const isOfStep = isProperty(conjunct) && states.length > 1;
  const claim =
    verdict.kind === "violated"
      ? `In the last ${isOfStep ? "step" : "state"} ${conjunct.name} is false${textOf(conjunct, model.sources)}`
      : errorSentence(answer, verdict);
  const place = "diagnostic" in verdict ? renderPlace(verdict.diagnostic.span, model.sources, style).trimEnd() : "";
  return [
    `  ${claim}`,
    ...(place === "" ? [] : [place]),
    ...(hypothesis === undefined ? [] : [`  ${assumedSentence(abbreviated(hypothesis, answer.details.induction))}`]),
    "",
    traceText(withoutVariables(displayedTrace(answer, verdict.trace, style), hidden), style, model).trimEnd(),
    ...(hidden.length === 0 ? [] : ["", paint.faint(`Not read here: ${hidden.join(", ")} (--full shows them).`)]),
    ...(why === null || isExplainedLater
      ? []
      : [
          "",
          paint.strong(isOfStep ? "Failure in the last step" : `Failure in state ${states.length}`),
          ...whyLines(why, layoutOf(style.color, style.width, model.sources)),
        ]),
  ];
}

/** Says what cannot be evaluated, and names the action in place of Next. */
function errorSentence({ problem }: Checked, verdict: Counterexample): string {
  const sentence = headline(verdict, { isTitled: true });
  const action = problem && undefinedAction(problem, verdict);
  if (action === null) return sentence;
  return sentence.startsWith("Next ") ? action + sentence.slice("Next".length) : `In ${action}: ${sentence}`;
}

/** Returns the end of the sentence about a conjunct: its text on one line, or only a full stop if that is too long. */
function textOf(conjunct: NamedExpr, sources: Sources): string {
  const { file, start, end } = conjunct.expr.span;
  const text = sources.get(file)?.slice(start, end).replaceAll(/\s+/g, " ") ?? "";
  return text === "" || text.length > maxConjunctLength ? "." : `: ${text}`;
}
