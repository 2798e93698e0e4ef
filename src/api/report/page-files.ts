import { nameSteps, verdictOfTrace } from "../../analysis/explain/index.ts";
import { isCounterexample, type Verdict } from "../../eval/verdict/verdict.ts";
import { pose } from "../../frontend/model/index.ts";
import type { Answer, Checked } from "../../answer/answer.ts";
import { falseLemmas } from "../../answer/lemma-test.ts";
import type { OutFile } from "./out-file.ts";
import { fillPage } from "./fill-page.ts";
import { graphFiles } from "./graph-files.ts";
import { proofFiles } from "./proof-page.ts";
import { toText } from "./text/to-text.ts";
import { pageOfCounterexample, pageOfTrace, type TracePage } from "./trace-page.ts";
import { problemOfObligation } from "../../analysis/explain/problem-of-obligation.ts";
import type { Problem } from "../../core/ir/ir.ts";

/** Returns a self-contained HTML page for each trace of an answer, such as `Spec_Trace1.html`, and the files of the
 *  induction table and the state graph if the answer has them. */
export function pageFiles(answer: Answer): readonly OutFile[] {
  const kind = answer.kind === "checked" && answer.details.induction !== undefined ? "CTI" : "Trace";
  const filesOf = (pages: readonly TracePage[], stem: string): readonly OutFile[] =>
    pages.flatMap((page, i) => {
      const text = fillPage(page);
      return text === null ? [] : [{ name: `${answer.model.name}_${stem}${i + 1}.html`, text }];
    });
  const pages = pagesOf(answer);
  const traces = filesOf(pages, kind);
  if (answer.kind !== "checked") return traces;
  return [
    ...proofFiles(answer, pages),
    ...traces,
    ...filesOf(pagesOfFalseLemmas(answer), "Trace"),
    ...graphFiles(answer),
  ];
}

function pagesOfFalseLemmas({ model, problem, shown, details }: Checked): readonly TracePage[] {
  if (problem === null) return [];
  return falseLemmas(details.induction?.lemmaTests).map(({ lemma, counterexample: verdict }) =>
    pageOfCounterexample(model, problemOfObligation(problem, { conjunct: lemma }, verdict), verdict, shown),
  );
}

function pagesOf(answer: Answer): readonly TracePage[] {
  if (answer.kind === "checked") return counterexamplesOf(answer);
  if (answer.kind !== "replayed" && answer.kind !== "followed") return [];
  const { model, trace } = answer;
  if (trace.states.length === 0) return [];
  const { problem } =
    answer.kind !== "replayed" ? { problem: null } : trace.hypothesis === undefined ? pose(model) : answer;
  const replayed = problem && verdictOfTrace(problem, trace);
  if (replayed?.kind === "error" && problem != null) return [pageOfCounterexample(model, problem, replayed.verdict)];
  const [finding] = toText(answer, { color: false, width: Infinity, brief: true }).split("\n");
  return [pageOfTrace(model, nameSteps(problem ?? null, trace), finding)];
}

function counterexamplesOf({ model, problem, verdict, others, shown, details }: Checked): readonly TracePage[] {
  if (problem === null) return [];
  const { explanation } = details;
  const known = explanation !== undefined && "explained" in explanation ? explanation.explained : undefined;
  const pagesIn = (checkedProblem: Problem, v: Verdict): readonly TracePage[] =>
    isCounterexample(v)
      ? [pageOfCounterexample(model, checkedProblem, v, shown, known?.verdict === v ? known : undefined)]
      : [];
  if (details.induction === undefined) return [verdict, ...others].flatMap((v) => pagesIn(problem, v));
  return details.induction.obligations.flatMap((obligation) =>
    obligation.counterexamples.flatMap((v) => pagesIn(problemOfObligation(problem, obligation, v), v)),
  );
}
