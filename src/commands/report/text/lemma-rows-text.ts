// The rows of a failed induction: first what the actions do to each lemma, and at the end what to do about the broken ones.
import { formatCount } from "../../../base/format-count.ts";
import { remember } from "../../../base/remember.ts";
import { fileAndLine, paintFor } from "../../../core/diagnostic/index.ts";
import { isCounterexample } from "../../../semantics/verdict/verdict.ts";
import { conjunctNames } from "../../induct/conjunct-names.ts";
import { undefinedAction } from "../../induct/undefined-action.ts";
import type { Checked, Induction } from "../../answer/answer.ts";
import { type LemmaRow, lemmaRows } from "../../answer/lemma-row.ts";
import type { LemmaTest } from "../../answer/lemma-test.ts";
import { lemmaSentence } from "../failing-lemmas.ts";
import { type Mark, markedRow } from "./marks.ts";
import type { Style } from "./style.ts";

/** With more lemmas than this that are not broken or open, those with the same result share a row. */
const maxSeparateRows = 12;
/** Longer names do not widen the column of names. */
const maxNameWidth = 32;
/** The rows of the closing fill at most so many lines of 80 columns, besides one row that names the other lemmas. With the
 *  first conjecture and the verdict, that makes 15. */
const maxClosingLines = 7;
/** The characters of the names in one row. Further names are counted. */
const maxNamesLength = 100;

const evaluableSuffix = " can be evaluated";

/** Returns the rows of these lemmas. The conjuncts of one definition share a row if they are all preserved. */
export function rowLines(
  answer: Checked,
  rows: readonly LemmaRow[],
  refuted: readonly string[],
  style: Style,
): readonly string[] {
  const shown = rows.filter(({ name, status }) => status !== "implied" || !name.endsWith(evaluableSuffix));
  const isFine = ({ status, change }: LemmaRow): boolean => status !== "broken" && status !== "open" && !change;
  const stemOf = ({ name }: LemmaRow): string =>
    name.replace(/^([\w!]+|\(.*\))(?:\.\d+)+$/s, "$1").replace(/^@type\(.*/, "@types");
  const resultOf = (row: LemmaRow): string =>
    row.name.endsWith(evaluableSuffix)
      ? evaluationText(answer, row)
      : resultText(row, refuted.includes(row.name), answer.details.induction?.length ?? 1);
  const isCrowded = new Set(shown.filter(isFine).map(stemOf)).size > maxSeparateRows;
  const keyOf = (row: LemmaRow): string =>
    isFine(row) ? `${isCrowded ? "" : stemOf(row)} ${resultOf(row)}` : row.name;
  const results = new Map(shown.filter(isFine).map((row) => [row.name, resultOf(row)]));
  const partsOf = remember((stem: string) => conjunctsUnder(stem, answer));
  const isWhole = (row: LemmaRow): boolean =>
    partsOf(stemOf(row))?.every((name) => results.get(name) === resultOf(row)) === true;
  const named = [...Map.groupBy(shown, keyOf).values()].map((group) => {
    const nameOf = (row: LemmaRow): string => {
      if (isFine(row) && isWhole(row)) return stemOf(row);
      return isFine(row) && group.length > 1 && stemOf(row) === "@types" ? "other @types" : subjectOf(row);
    };
    const names = [...new Set(group.map(nameOf))];
    const list = names.join(", ").replaceAll(/\s+/g, " ");
    const isCounted = names.length > 1 && list.length > maxNamesLength;
    return { row: group[0], names: isCounted ? `${formatCount(group.length)} other conjuncts` : list };
  });
  const width = Math.max(0, ...named.map(({ names }) => names.length).filter((length) => length <= maxNameWidth));
  const { strong } = paintFor(style.color);
  return named.map(({ row, names }) => {
    const change = row.change === undefined ? "" : strong(` (${row.change})`);
    return markedRow(markOf(row), `${names.padEnd(width)}  ${resultOf(row)}${change}`, style);
  });
}

/** Returns the names of all conjuncts that a row with this name would stand for; null if they are not known. */
function conjunctsUnder(stem: string, { problem, details }: Checked): readonly string[] | null {
  if (stem !== "@types") return problem && conjunctNames(problem.program, stem);
  const names = details.induction?.obligations.map(({ conjunct }) => conjunct.name) ?? [];
  return names.filter((name) => name.startsWith("@type("));
}

/** A preserved lemma has no tick, which stands for a proof. */
const markOf = ({ status }: LemmaRow): Mark =>
  status === "broken" ? "failed" : status === "open" ? "open" : "skipped";

const subjectOf = ({ name }: LemmaRow): string =>
  name.endsWith(evaluableSuffix) ? name.slice(0, -evaluableSuffix.length) : name;

/** Names the action, the expression and the line at which a formula is undefined. */
function evaluationText({ details, problem, model: { sources } }: Checked, { name, status }: LemmaRow): string {
  if (status !== "broken") return status === "open" ? "open: it may be undefined" : "can be evaluated";
  const failed = details.induction?.obligations.find((o) => o.answer === "fails" && o.conjunct.name === name);
  const verdict = failed?.counterexamples.at(0);
  if (verdict === undefined || problem === null || !isCounterexample(verdict) || !("diagnostic" in verdict))
    return "cannot be evaluated";
  const { span } = verdict.diagnostic;
  const action = undefinedAction(problem, verdict);
  const [text, ...rest] = (sources.get(span.file) ?? "").slice(span.start, span.end).split("\n");
  const quoted = text === "" ? "" : `: ${text.trim()}${rest.length > 0 ? " ..." : ""}`;
  return `cannot be evaluated${action === null ? "" : ` in ${action}`}${quoted}  ${fileAndLine(span, sources)}`.trimEnd();
}

function resultText(
  { status, broken, open, undefinedAfter, size }: LemmaRow,
  isRefuted: boolean,
  length: number,
): string {
  const bound = size === undefined ? "" : `, up to size ${size}`;
  if (status === "preserved") return `preserved by every action${length > 1 ? ` after ${length} states` : ""}${bound}`;
  if (status === "implied") return `implied by the candidate${bound}`;
  const actions = (places: LemmaRow["open"]): readonly string[] => places.filter((place) => place !== null);
  const breaking = actions(broken).filter((place) => place !== "Init");
  const undefining = actions(undefinedAfter);
  return [
    ...(broken.includes("Init") ? ["not implied by Init"] : isRefuted ? ["false in a reachable state"] : []),
    ...(breaking.length > 0 ? [`broken by ${breaking.join(", ")}`] : []),
    ...(broken.includes(null) ? ["not implied by the candidate"] : []),
    ...(actions(open).length > 0 ? [`open for ${actions(open).join(", ")}`] : open.length > 0 ? ["open"] : []),
    ...(undefining.length > 0 ? [`undefined where ${undefining.join(", ")} breaks an earlier lemma`] : []),
    ...(undefinedAfter.includes(null) ? ["undefined where an earlier conjunct is false"] : []),
  ].join("; ");
}

/** Returns the rows that differ from those that were shown first, since postponed obligations were decided. */
export function lateRows({ first, obligations }: Induction): readonly LemmaRow[] {
  if (first === undefined) return [];
  const keyOf = ({ name, broken, open }: LemmaRow): string => JSON.stringify([name, broken, open]);
  const shown = new Set(first.rows.map(keyOf));
  return lemmaRows(obligations).filter((row) => !shown.has(keyOf(row)));
}

/** Returns the closing rows: whether the broken lemmas are false, or only not inductive. */
export function closingRows(
  answer: Checked,
  { obligations, lemmaTests = [] }: Induction,
  style: Style,
): readonly string[] {
  const marks = { false: "failed", true: "weak", unrefuted: "weak", untested: "open" } as const;
  const isFalse = (test: LemmaTest): number => Number(test.status === "false");
  const withoutName = (test: LemmaTest): string => (isFalse(test) ? test.lemma.name : lemmaSentence(test, [""]));
  const groups = Map.groupBy(
    lemmaTests.toSorted((a, b) => isFalse(b) - isFalse(a)),
    withoutName,
  );
  const tested = [...groups.values()].map((group) => {
    const names = group.map(({ lemma }) => lemma.name);
    return { names, line: markedRow(marks[group[0].status], lemmaSentence(group[0], few(names)), style) };
  });
  const untested = lemmaRows(obligations)
    .filter(({ name, status }) => status === "broken" && !lemmaTests.some(({ lemma }) => lemma.name === name))
    .map((row) => ({ names: [subjectOf(row)], line: rowLines(answer, [row], [], style)[0] }));
  const all = [...tested, ...untested];
  let lines = 0;
  const fitting = all.filter(({ line }, i) => (lines += Math.ceil(line.length / 80)) <= maxClosingLines || i === 0);
  const rest = all.slice(fitting.length).flatMap(({ names }) => names);
  const more = rest.length === 0 ? [] : [markedRow("failed", `Also broken: ${few(rest).join(", ")}.`, style)];
  return [...fitting.map(({ line }) => line), ...more];
}

function few(names: readonly string[]): readonly string[] {
  const count = Math.max(1, names.filter((_, i) => names.slice(0, i + 1).join(", ").length <= maxNamesLength).length);
  return count === names.length ? names : [...names.slice(0, count), `${names.length - count} more`];
}
