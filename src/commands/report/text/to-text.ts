// Chooses the text of each kind of answer, and assembles it from the other files of this folder.
import { formatLargeCount, plural } from "../../../base/format-count.ts";
import { absurd } from "../../../base/invariant.ts";
import { countErrors, paintFor } from "../../../core/diagnostic/index.ts";
import { isCounterexample, type Verdict } from "../../../semantics/verdict/verdict.ts";
import type { Answer, Checked, Explanation, Stepped, Written } from "../../answer/answer.ts";
import { exportFiles } from "../export-files.ts";
import { trialLines } from "../fairness.ts";
import { isNew } from "../out-file.ts";
import { hasGivenUp } from "../../answer/has-given-up.ts";
import { headline } from "../../answer/headline.ts";
import { layoutValue } from "../../../core/trace/index.ts";
import { inLanguageOf } from "../../../core/trace/quint-notation.ts";
import { lacksTheorem, noTheoremLine } from "../qualifications.ts";
import { recordOf } from "../record.ts";
import { comparisonText } from "./comparison-text.ts";
import { constraintSections } from "./constraint-text.ts";
import { coverText } from "./cover-text.ts";
import { walksText, enginesText } from "./engines-text.ts";
import { explanationSections, pathText } from "./explain-text.ts";
import { followText } from "./follow-text.ts";
import { inductionSections } from "./induction-text.ts";
import { profileText } from "./profile-text.ts";
import { replayText } from "./replay-text.ts";
import { stepSections } from "./step-text.ts";
import { valuesText } from "./values-text.ts";
import { searchNotes, stateReport } from "./state-report.ts";
import type { Style } from "./style.ts";
import { acceptSentence, sweepText, verdictSections } from "./verdict-text.ts";
import { summaryText } from "./summary-text.ts";
import { traceText } from "./trace-text.ts";
import { checkRows, withClosing } from "./closing-text.ts";
import { condenseDiagnostics } from "./condense-diagnostics.ts";
import { witnessSections } from "./witnesses-text.ts";
import { learnedText, obstaclesText } from "./learned-text.ts";
import { mutationText } from "./mutation-text.ts";
import { essential, opening, plain, type Section, textOf, titled, withLead } from "./section.ts";
import { sizeSections } from "./size-text.ts";
import { goalsText } from "./goals-text.ts";
import { changesSections } from "./changes-text.ts";

/** Selects the parts of an answer that are shown. */
export interface TextOptions extends Style {
  /** End with a row for each check. Default: unless `brief`. */
  readonly listsChecks?: boolean | undefined;
  /** Show how often `explore` took each action; for other commands, list `details.goals`. */
  readonly coverage?: boolean;
  /** Print an explanation as a Markdown record with this date. */
  readonly markdown?: { readonly date: Date };
  /** Files are written, so that long certificates and exported systems need not be shown. */
  readonly files?: boolean;
}

/** Returns the answer as human-readable text that ends with a line break. Diagnostics about the model are left out. */
export function toText(answer: Answer, options: TextOptions): string {
  return textOf(sectionsOf(answer, options));
}

/** Returns the text of `toText` in sections. */
export function sectionsOf(answer: Answer, options: TextOptions): readonly Section[] {
  return inLanguageOf(answer.model, () => answerSections(answer, options));
}

function answerSections(answer: Answer, options: TextOptions): readonly Section[] {
  const errors = countErrors(condenseDiagnostics(answer.warnings, answer.model.sources));
  const hasNoResult =
    answer.kind === "parsed"
      ? errors > 0
      : answer.kind === "checked" && answer.problem === null && answer.verdict.kind === "error";
  if (hasNoResult) return [essential(refusalText(answer, errors, options))];
  if (answer.kind === "checked") return checkedSections(answer, options);
  if (answer.kind === "stepped") return stepSections(answer, options);
  const isListing = answer.kind === "evaluated" || answer.kind === "written" || answer.kind === "parsed";
  const text = otherText(answer, options);
  if (isListing) return [plain(text)];
  const [lead, ...rest] = withLead(text);
  // the first line of `replay` is not all of its verdict, and that of `gen-tests` is not a verdict
  if (answer.kind !== "compared" && answer.kind !== "followed") return [lead, ...rest];
  return withClosing([{ ...lead, headline: text.slice(0, text.indexOf("\n")) }, ...rest], [], options);
}

function otherText(answer: Exclude<Answer, Checked | Stepped>, options: TextOptions): string {
  switch (answer.kind) {
    case "replayed":
      return `${replayText(answer, options)}\n`;
    case "followed":
      return `${followText(answer, options).join("\n")}\n`;
    case "covered":
      return `${coverText(answer, options).join("\n")}\n`;
    case "compared":
      return comparisonText(answer, options);
    case "evaluated":
      if (answer.along !== undefined) return valuesText(answer.along, options);
      return answer.value === null ? "" : `${layoutValue(answer.value, Math.min(options.width, 100)).join("\n")}\n`;
    case "written":
      return answer.verdict === "configured" ? (answer.text ?? "") : translationText(answer);
    case "parsed":
      return summaryText(answer, options, options.brief === true);
    default:
      return absurd(answer);
  }
}

function translationText(answer: Written): string {
  if (answer.text === null) return "";
  if (answer.model.quint !== undefined) return `Translated ${answer.model.quint.source} to TLA+.\n`;
  return isNew(answer)
    ? `The translation is in ${answer.path}.\n`
    : `The translation in ${answer.path} is up to date.\n`;
}

/** Returns the line for a model that has errors. */
function refusalText({ command, model: { name } }: Answer, errors: number, { color }: Style): string {
  const count = paintFor(color).error(`${errors} ${errors === 1 ? "error" : "errors"}`);
  return command === "parse" ? `${count} in ${name}.\n` : `${count} in ${name}; nothing was checked.\n`;
}

function checkedSections(answer: Checked, options: TextOptions): readonly Section[] {
  const { details, model } = answer;
  if (details.mutation !== undefined) return withLead(mutationText(answer, details.mutation, options));
  const profile = details.profile === undefined ? "" : `\n${profileText(details.profile, model, options)}`;
  const main = [
    ...mainSections(answer, options),
    ...trialSections(answer, options),
    ...witnessSections(answer, options),
  ];
  const goals = options.coverage === true && answer.command !== "explore" ? goalsText(answer, options) : "";
  const body = [...main, plain(goals + profile), ...sizeSections(answer, options), ...changesSections(answer, options)];
  if (options.markdown !== undefined) return body;
  const { listsChecks = options.brief !== true || details.hasKeptGoing === true } = options;
  return withClosing(body, checkRows(answer, options, listsChecks), options);
}

/** The trial ends last, so it follows the text that a terminal shows early. */
function trialSections(
  { verdict, details: { fairnessTrial } }: Checked,
  { markdown }: TextOptions,
): readonly Section[] {
  if (fairnessTrial === undefined || verdict.kind !== "violated" || markdown !== undefined) return [];
  return [essential(`\n${trialLines(fairnessTrial, verdict.property).join("\n")}\n`)];
}

/** Returns the verdict and its evidence. The details that an answer has determine the form. */
function mainSections(answer: Checked, options: TextOptions): readonly Section[] {
  const { command, details, model, problem, verdict } = answer;
  const { sweep, induction, exported, explanation } = details;
  if (sweep !== undefined) return sweptSections(answer, sweep, options);
  const theorem = options.files === true && lacksTheorem(answer) ? [plain(noTheoremLine)] : [];
  if (induction !== undefined && explanation === undefined)
    return [...inductionSections(answer, induction, options), ...theorem];
  if (exported !== undefined) return [plain(exportText(answer, exported, options))];
  if (details.horn !== undefined)
    return [plain(options.files === true ? `Horn clauses over ${details.horn.cells} cells.\n` : details.horn.text)];
  if (explanation !== undefined && !("refused" in explanation) && command === "explain")
    return explainCommandSections(answer, explanation, options);
  const main =
    induction === undefined ? verdictSections(answer, options) : inductionSections(answer, induction, options);
  if (explanation !== undefined && isCounterexample(verdict))
    return "refused" in explanation
      ? [...main, plain(`\nNot explained: ${explanation.refused}.\n`)]
      : [...main, ...explanationSections(explanation, options, model.sources)];
  return problem?.init === null ? main : [...main, plain(searchSummary(answer, options)), ...theorem];
}

/** Returns a line for each combination of constants, followed by the counterexample if there is one. */
function sweptSections(
  answer: Checked,
  sweep: NonNullable<Checked["details"]["sweep"]>,
  options: TextOptions,
): readonly Section[] {
  const { verdict } = answer;
  const { sweep: _, ...details } = answer.details;
  const text = sweepText(sweep, options, details.induction?.candidate.name ?? null);
  if (hasGivenUp(answer)) {
    const lead = `Incomplete. Some models were checked only up to a bound. ${acceptSentence(answer)}`;
    return [titled(`${paintFor(options.color).warning(lead)}\n${text}`)];
  }
  return isCounterexample(verdict)
    ? [plain(`${text}\n`), ...mainSections({ ...answer, details }, options)]
    : [plain(text)];
}

/** Returns the output of `talus explain`, which by default shows only the relevant steps of the trace. */
function explainCommandSections(answer: Checked, explanation: Explanation, options: TextOptions): readonly Section[] {
  if (options.markdown !== undefined) return [plain(recordOf(answer, explanation, options.markdown.date))];
  const { model, verdict } = answer;
  const head = paintFor(options.color).error(headline(verdict));
  const { explained } = explanation;
  const path =
    options.full === true
      ? traceText(explained.verdict.trace, options, model).trimEnd()
      : pathText(explained, options, model.sources);
  return [
    opening(head, "\n\n"),
    titled(`${path}\n`),
    ...constraintSections(verdict, answer),
    ...explanationSections(explanation, options, model.sources),
  ];
}

/** Returns the text below the verdict: the results of the engines, the counts of a search, or the proof. */
function searchSummary(answer: Checked, options: TextOptions): string {
  const { model, verdict, others } = answer;
  const { engines, search, walks, coverage, learned, obstacles = [], liveness = [] } = answer.details;
  if (answer.engine === "hints" && answer.details.isShortest === false)
    return `${paintFor(options.color).faint("Found with hints from an earlier run. A shorter counterexample may exist.")}\n`;
  if (engines !== undefined) return enginesText(engines, answer, options) + searchNotes(answer);
  if (search !== undefined) {
    const reportOptions = { coverage: options.coverage === true, whole: search.whole, sources: model.sources };
    return `\n${stateReport(search, reportOptions).join("\n")}\n`;
  }
  if (walks !== undefined) return `\n${walksText(walks, coverage, isCounterexample(verdict))}\n`;
  const { diagramStates, diagramNodes } = answer.stats;
  if (diagramStates !== undefined)
    return `Reachable states: ${formatLargeCount(diagramStates)}, in a decision diagram of ${plural(diagramNodes, "node")}.\n`;
  const proof = [verdict, ...others].find((v) => v.kind === "proved");
  if (proof !== undefined) return proofText(proof, liveness, options);
  // a counterexample to induction says more than the obstacles
  return (
    (learned?.counterexample === undefined ? obstaclesText(obstacles) : "") + learnedText(learned, answer, options)
  );
}

/** The maximum length, in lines, of a certificate that is printed. */
const shownLines = 60;

/** Lists the proved properties and shows their certificates. */
function proofText(
  proof: Extract<Verdict, { kind: "proved" }>,
  liveness: NonNullable<Checked["details"]["liveness"]>,
  options: TextOptions,
): string {
  const shown = (text: string, what: string): readonly string[] => {
    const lines = text.trimEnd().split("\n");
    if (lines.length <= shownLines) return ["", ...lines];
    return options.files === true ? [] : [`${what} has ${lines.length} lines: --out DIR writes it.`];
  };
  const graph = proof.byDiagram === undefined ? "the complete state graph" : "a decision diagram";
  const proved = `Proved: ${[...new Set([...proof.properties, ...(proof.temporal ?? [])])].join(", ")}.`;
  return [
    ...(options.brief === true || options.verbose === true ? [proved] : []), // otherwise the rows say so
    liveness.length === 0
      ? "The certificate was validated: it was parsed again and is inductive."
      : "All certificates were validated: they were parsed again and are inductive.",
    ...(proof.byStateGraph === undefined
      ? []
      : [`Checked on ${graph}, without a certificate: ${proof.byStateGraph.join(", ")}.`]),
    ...shown(proof.invariant, "The inductive invariant"),
    ...liveness.flatMap(({ text, proves }) => shown(text, `The proof of ${proves}`)),
    "",
  ].join("\n");
}

function exportText(
  { model }: Checked,
  exported: NonNullable<Checked["details"]["exported"]>,
  options: TextOptions,
): string {
  if (options.files !== true) return exportFiles(model.name, exported)[0].text;
  const { latches, inputs, gates, bad } = exported.circuit;
  return `${latches.length} latches, ${inputs.length} inputs, ${gates.length} gates, ${bad.length} bad states.\n`;
}
