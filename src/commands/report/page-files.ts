import { nameSteps, verdictOfTrace } from "../../analysis/explain/index.ts";
import { isCounterexample, type Verdict } from "../../semantics/verdict/verdict.ts";
import { pose } from "../../frontend/model/index.ts";
import type { Answer, Checked, Replayed, Induction, GraphPlaces, StateGraph } from "../answer/answer.ts";
import { falseLemmas } from "../answer/lemma-test.ts";
import type { OutFile } from "./out-file.ts";
import { toText } from "./text/to-text.ts";
import { pageOfCounterexample, pageOfTrace, type TracePage } from "./trace-page.ts";
import { problemOfObligation } from "../induct/problem-of-obligation.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { describe, lacksSupport, type Obligation, statusOf } from "../../proofs/induction/obligation.ts";
import { type ProofTable, proofTable } from "./proof-table.ts";
import { version } from "./version.ts";
import { headline } from "../answer/headline.ts";
import { type PackedTrace, packTrace } from "../../core/trace/index.ts";
import { printValue } from "../../core/value/index.ts";
import { remember } from "../../base/remember.ts";
import { escapeDot } from "../../base/escape.ts";
import { witnessSentence } from "../answer/witness.ts";
import { pageTemplate } from "./page-template.node.ts";

/** Returns a self-contained HTML page for each trace of an answer, such as `Spec_Trace1.html`, and the files of the
 *  induction table and the state graph if the answer has them. */
export function pageFiles(answer: Answer): readonly OutFile[] {
  const isInduction = answer.kind === "checked" && answer.details.induction !== undefined;
  const filesOf = (pages: readonly (TracePage | null)[], stem: string): readonly OutFile[] =>
    pages.flatMap((page, i) => {
      const text = page && fillPage(page);
      return text === null ? [] : [{ name: `${answer.model.name}_${stem}${i + 1}.html`, text }];
    });
  const pages = pagesOf(answer);
  const traces = filesOf(pages, isInduction ? "CTI" : "Trace"); // CTI: counterexample to induction
  if (answer.kind !== "checked") return traces;
  return [
    ...proofFiles(answer, pages),
    ...traces,
    ...filesOf(pagesOfFalseLemmas(answer), "Trace"),
    ...filesOf(witnessPages(answer), "Witness"),
    ...graphFiles(answer),
  ];
}

/** Returns the page of each witness, or null for one that was not reached. */
export function witnessPages({ model, problem, shown, details }: Checked): readonly (TracePage | null)[] {
  return (details.witnesses ?? []).map((witness) =>
    witness.status === "reached"
      ? pageOfTrace(model, nameSteps(problem, witness.trace), witnessSentence(witness), shown)
      : null,
  );
}

function pagesOfFalseLemmas({ model, problem, shown, details }: Checked): readonly TracePage[] {
  if (problem === null) return [];
  return falseLemmas(details.induction?.lemmaTests).map(({ lemma, counterexample: verdict }) =>
    pageOfCounterexample(model, problemOfObligation(problem, { conjunct: lemma }, verdict), verdict, shown),
  );
}

/** Returns the page of each trace of an answer. */
export const pagesOf = remember(makePages, new WeakMap<Answer, readonly TracePage[]>());

function makePages(answer: Answer): readonly TracePage[] {
  if (answer.kind === "checked") return counterexamplesOf(answer);
  if (answer.kind !== "replayed" && answer.kind !== "followed") return [];
  const { model, trace } = answer;
  if (trace.states.length === 0) return [];
  const problem = answer.kind === "replayed" ? replayedProblem(answer) : null;
  const outcome = problem && verdictOfTrace(problem, trace);
  if (problem !== null && outcome?.kind === "error") return [pageOfCounterexample(model, problem, outcome.verdict)];
  const [finding] = toText(answer, { color: false, width: Infinity, brief: true }).split("\n");
  return [pageOfTrace(model, nameSteps(problem, trace), finding)];
}

/** Returns the problem that a trace was replayed against. A counterexample to induction has one of its own. */
function replayedProblem({ model, trace, problem }: Replayed): Problem | null {
  return trace.hypothesis === undefined ? pose(model).problem : (problem ?? null);
}

function counterexamplesOf({ model, problem, verdict, others, shown, details }: Checked): readonly TracePage[] {
  if (problem === null) return [];
  const { explanation } = details;
  const explained = explanation !== undefined && "explained" in explanation ? explanation.explained : undefined;
  const pagesIn = (checkedProblem: Problem, found: Verdict): readonly TracePage[] => {
    if (!isCounterexample(found)) return [];
    const reusable = explained?.verdict === found ? explained : undefined;
    return [pageOfCounterexample(model, checkedProblem, found, shown, reusable)];
  };
  if (details.induction === undefined)
    return [verdict, ...others, ...(details.furtherErrors ?? [])].flatMap((found) => pagesIn(problem, found));
  return details.induction.obligations.flatMap((obligation) =>
    obligation.counterexamples.flatMap((found) => pagesIn(problemOfObligation(problem, obligation, found), found)),
  );
}

/** The JSON data of the HTML page that shows the result of `induct`. */
export interface ProofPage {
  readonly version: string;
  readonly spec: string;
  /** The headline: the first line of the terminal output. */
  readonly finding: string;
  /** The rest of the terminal output, after the headline in `finding`. */
  readonly text: string;
  readonly table: ProofTable<ProofCell>;
  /** The lemmas that the proof does not need. */
  readonly unneeded: readonly string[];
  readonly counterexamples: readonly TracePage[];
}

/** An obligation on the page. */
export interface ProofCell extends Pick<Obligation, "reason" | "size" | "support" | "isCached"> {
  /** It holds, and the search for its support has not finished. */
  readonly lacksSupport?: boolean;
  readonly text: string;
  readonly status: ReturnType<typeof statusOf>;
  /** The index of its first counterexample in the page's `counterexamples`. */
  readonly counterexample: number | null;
}

/** Returns the HTML page of an induction, if the answer has one. `counterexamples` holds the pages of all obligations'
 *  counterexamples, in order. */
function proofFiles(answer: Checked, counterexamples: readonly TracePage[]): readonly OutFile[] {
  const { induction } = answer.details;
  const text = induction === undefined ? null : fillPage(proofPage(answer, induction, counterexamples));
  return text === null ? [] : [{ name: `${answer.model.name}_Induction.html`, text }];
}

function proofPage(answer: Checked, induction: Induction, counterexamples: readonly TracePage[]): ProofPage {
  // For each counterexample page, the obligation that it belongs to.
  const owners = induction.obligations.flatMap((obligation) =>
    obligation.counterexamples.filter(isCounterexample).map(() => obligation),
  );
  const cellOf = (obligation: Obligation): ProofCell => {
    const { reason, size, support, isCached } = obligation;
    const counterexample = owners.includes(obligation) ? owners.indexOf(obligation) : null;
    const text = describe(obligation, induction.candidate.name);
    const unknown = induction.length === 1 && lacksSupport(obligation) && { lacksSupport: true };
    return { text, status: statusOf(obligation), reason, size, support, isCached, counterexample, ...unknown };
  };
  const { columns, rows, others } = proofTable(induction);
  const [finding, ...rest] = toText(answer, { color: false, width: 120 }).split("\n");
  return {
    version,
    spec: answer.model.name,
    finding,
    text: rest.join("\n").replace(/^\n+/, ""),
    table: {
      columns,
      rows: rows.map(({ lemma, cells }) => ({ lemma, cells: cells.map((cell) => cell.map(cellOf)) })),
      others: others.map(cellOf),
    },
    unneeded: induction.unneeded ?? [],
    counterexamples,
  };
}

/** The JSON data of the HTML page that shows a state graph. */
export interface GraphPage extends Omit<StateGraph, "states" | "places"> {
  readonly version: string;
  readonly spec: string;
  /** The headline of the verdict. */
  readonly finding: string;
  readonly states: PackedTrace;
  readonly places: GraphPlaces;
}

/** Returns the state graph as a Graphviz file, and also as an HTML page if it is small enough to draw. */
function graphFiles({ model, verdict, details: { graph } }: Checked): readonly OutFile[] {
  if (graph === undefined) return [];
  const { states, places, ...topology } = graph;
  const finding = headline(verdict);
  const page: GraphPage | undefined = places && {
    version,
    spec: model.name,
    finding,
    ...topology,
    places,
    states: packTrace(states),
  };
  const text = page === undefined ? null : fillPage(page);
  return [
    { name: `${model.name}_Graph.dot`, text: toDot(model.name, graph) },
    ...(text === null ? [] : [{ name: `${model.name}_Graph.html`, text }]),
  ];
}

/** Returns the graph in Graphviz's DOT language. Initial states are bold, and the path to the error is red. */
function toDot(name: string, { states: { variables, states }, initial, edges, path }: StateGraph): string {
  const quoted = (text: string): string => `"${escapeDot(text)}"`;
  const edgesOnPath = new Set(path.slice(1).map((to, i) => `${path[i]} ${to}`));
  const nodes = states.map(({ values }, i) => {
    const label = variables.map((variable, v) => `${variable} = ${printValue(values[v])}\n`).join("");
    const bold = i < initial ? ", style=bold" : "";
    const color = path.includes(i) ? ", color=red" : "";
    return `  ${i + 1} [label=${quoted(label)}${bold}${color}];`;
  });
  const arrows = edges.map(({ from, to, label }) => {
    const color = edgesOnPath.has(`${from} ${to}`) ? ", color=red" : "";
    return `  ${from + 1} -> ${to + 1} [label=${quoted(label)}${color}];`;
  });
  const header = [`digraph ${quoted(name)} {`, "  node [shape=box, fontname=monospace];"];
  return [...header, ...nodes, ...arrows, "}", ""].join("\n");
}

/** Returns the HTML template with `page` embedded as JSON, or null if the template is not available. The JSON is
 *  escaped so that no text of a spec can close its script element. */
export function fillPage(page: object): string | null {
  const template = pageTemplate();
  if (template === null) return null;
  const json = JSON.stringify(page).replaceAll("<", "\\u003c");
  // The replacements are functions, so that `$` has no special meaning in them.
  return template.html.replace(">PAGE<", () => `>${json}<`).replace(">ENGINE<", () => `>${template.engine}<`);
}
