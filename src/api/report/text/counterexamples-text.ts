import type { Checked, Induction } from "../../../answer/answer.ts";
import { assumedSentence, headline } from "../../../answer/headline.ts";
import { falseLemmas, type LemmaTest } from "../../../answer/lemma-test.ts";
import { describe, type Obligation } from "../../../certificate/induction/obligation.ts";
import { paintFor, type Sources } from "../../../core/diagnostic/index.ts";
import type { NamedExpr } from "../../../core/ir/ir.ts";
import type { Trace } from "../../../core/trace/index.ts";
import { type Counterexample, isCounterexample } from "../../../eval/verdict/verdict.ts";
import { explainObligation } from "../explain-obligation.ts";
import { lemmaSentence } from "../lemma-sentence.ts";
import { layoutOf, whyLines } from "./explain-text.ts";
import type { Style } from "./style.ts";
import { displayedTrace, traceText } from "./trace-text.ts";

/** Whether each failing lemma is false or weak, a behaviour for each false one, and the counterexamples to induction of
 *  the others. Those of a false lemma are shown only with `full`: no strengthening removes them all. */
export function counterexamplesLines(answer: Checked, induction: Induction, style: Style): readonly string[] {
  const { obligations, candidate, lemmaTests = [] } = induction;
  const paint = paintFor(style.color);
  const refuted = falseLemmas(lemmaTests);
  const isWanted = (o: Obligation): boolean =>
    style.full === true || (answer.details.explanation !== undefined && o.counterexamples.includes(answer.verdict));
  const isShown = (o: Obligation): boolean =>
    !refuted.some(({ lemma }) => lemma.name === o.conjunct.name) || (isWanted(o) && o.kind !== "initiation");
  const sentence = (test: LemmaTest): string =>
    (test.status === "false" ? paint.error : paint.warning)(lemmaSentence(test));
  return [
    ...(lemmaTests.length === 0 ? [] : ["", ...lemmaTests.map(sentence)]),
    ...refuted.flatMap(({ lemma, counterexample }) => [
      "",
      paint.strong(`Behaviour that violates ${lemma.name}`),
      ...bodyLines(answer, lemma, counterexample, style),
    ]),
    ...obligations.filter(isShown).flatMap((o) =>
      o.counterexamples.flatMap((verdict, i, { length }) => {
        const kind = o.kind === "initiation" ? "Counterexample" : "Counterexample to induction";
        const title = `${kind}${length > 1 ? ` ${i + 1}` : ""} for ${describe(o, candidate.name)}`;
        const body = isCounterexample(verdict)
          ? bodyLines(answer, o.conjunct, verdict, style)
          : [`  ${headline(verdict)}`];
        return ["", paint.strong(title), ...body];
      }),
    ),
  ];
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
  const isWhole = hypothesis === undefined || style.full === true || problem?.alias !== null;
  const hidden = isWhole ? [] : all.filter((name) => !variables.includes(name));
  const claim =
    verdict.kind === "violated"
      ? `In the last state ${conjunct.name} is false${textOf(conjunct, model.sources)}`
      : headline(verdict, { isTitled: true });
  return [
    `  ${claim}`,
    ...(hypothesis === undefined ? [] : [`  ${assumedSentence(hypothesis)}`]),
    "",
    traceText(without(displayedTrace(answer, verdict.trace, style), hidden), style, model).trimEnd(),
    ...(hidden.length === 0 ? [] : ["", paint.faint(`Not read here: ${hidden.join(", ")} (--full shows them).`)]),
    // `--explain` prints this further down, in more detail
    ...(why === null || (answer.details.explanation !== undefined && verdict === answer.verdict)
      ? []
      : [
          "",
          paint.strong(`Failure in state ${states.length}`),
          ...whyLines(why, layoutOf(style.color, style.width, model.sources)),
        ]),
  ];
}

function without(trace: Trace, hidden: readonly string[]): Trace {
  const isKept = (_: unknown, v: number): boolean => !hidden.includes(trace.variables[v]);
  const states = trace.states.map((state) => ({ ...state, values: state.values.filter(isKept) }));
  return { ...trace, variables: trace.variables.filter(isKept), states };
}

/** The text of a conjunct, on one line. */
function textOf(conjunct: NamedExpr, sources: Sources): string {
  const { file, start, end } = conjunct.expr.span;
  const text = sources.get(file)?.slice(start, end).replaceAll(/\s+/g, " ") ?? "";
  return text === "" || text.length > 300 ? "." : `: ${text}`;
}
