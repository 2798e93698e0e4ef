// Formats the obligations of `induct`. A small proof gets one line for each obligation. A large one gets a grid of
// lemmas and actions, reduced to the "open" obligations: those that fail or are undecided.
import type { Induction } from "../../answer/answer.ts";
import { plural } from "../../../base/format-count.ts";
import {
  decidedCount,
  describe,
  firstOpen,
  isCutOff,
  lacksSupport,
  notReached,
  type Obligation,
  statusOf,
  unfinished,
} from "../../../proofs/induction/obligation.ts";
import { type Paint, paintFor } from "../../../core/diagnostic/index.ts";
import { type ProofTable, proofTable } from "../proof-table.ts";
import { shortName } from "./short-name.ts";
import type { Style } from "./style.ts";

/** A proof with more obligations shows only the open part of its table. */
const maxListed = 20;

/** The number of undecided obligations that are listed beside a counterexample. */
const maxUndecided = 3;

/** The word and the colour for each status, the worst first. */
const marks = {
  failed: { word: "FAILS", color: "error" },
  undecided: { word: "unknown", color: "warning" },
  bounded: { word: "bounded", color: "warning" },
  proved: { word: "holds", color: "good" },
} as const satisfies Record<ReturnType<typeof statusOf>, { word: string; color: keyof Paint }>;

const markWidth = "unknown".length;

/** Lists the obligations of an induction and the unneeded lemmas. `full` lists every obligation with the lemmas that
 *  its proof uses. */
export function proofLines(induction: Induction, style: Style): readonly string[] {
  const obligations = induction.obligations.filter((obligation) => obligation.reason !== unfinished);
  const hasFailed = obligations.some((obligation) => obligation.answer === "fails");
  const headlineReason = hasFailed ? null : firstOpen(induction.obligations)?.reason;
  const lineOf = (obligation: Obligation): string => obligationLine(obligation, induction, headlineReason, style);
  const unneededLines = hasFailed ? [] : supportLines(induction);
  const cut = cutOffLines(induction);
  if (obligations.length <= maxListed || style.full === true)
    return [...obligations.map(lineOf), ...cut, ...unneededLines];
  // After a failure, larger sizes are not tried, so an obligation that holds up to some size does not count as open.
  const isOpen = (obligation: Obligation): boolean =>
    obligation.answer !== "holds" && !(hasFailed && obligation.size !== undefined);
  const table = proofTable(induction);
  const open = [...gridLines(table, isOpen, style), ...table.others.filter(isOpen).map(lineOf)];
  return [...open, ...cut, `  ${countText(obligations, isOpen, cut.length > 0)}`, ...unneededLines];
}

/** Names the unneeded lemmas, and says if the search for them was skipped or is incomplete. */
function supportLines({ obligations, unneeded = [], length, skipsSupports }: Induction): readonly string[] {
  const isProved = obligations.every(({ answer }) => answer === "holds");
  const unknown = isProved && length === 1 ? obligations.filter(lacksSupport).length : 0;
  const gap = skipsSupports
    ? 'was skipped, since the advice is "none"'
    : `is incomplete: the support of ${plural(unknown, "obligation")} is unknown`;
  const lines = [
    ...(unneeded.length === 0 ? [] : [`The proof does not need ${unneeded.join(", ")}.`]),
    ...(unknown === 0 ? [] : [`The search for unneeded lemmas ${gap}.`]),
  ];
  return lines.length === 0 ? [] : ["", ...lines];
}

/** Says how far a run has come that was cut short; nothing for any other. */
function cutOffLines({ obligations }: Induction): readonly string[] {
  if (!obligations.some(isCutOff)) return [];
  const hasOpen = obligations.some(({ answer, reason }) => answer !== "holds" && reason !== unfinished);
  const rest = hasOpen ? "" : ", but there may be more, and the proof was not cross-checked";
  return [`  Decided ${decidedCount(obligations)}${rest}.`];
}

/** Says why the first few obligations are undecided, beside a counterexample. For one that was merely not reached,
 *  its row says all. */
export function undecidedLines(induction: Induction, style: Style): readonly string[] {
  const undecided = induction.obligations.filter(
    (one) => statusOf(one) === "undecided" && ![unfinished, notReached, "interrupted"].includes(one.reason ?? ""),
  );
  const cut = cutOffLines(induction);
  const more = undecided.length - maxUndecided;
  return [
    ...(undecided.length + cut.length === 0 ? [] : [""]),
    ...undecided.slice(0, maxUndecided).map((one) => obligationLine(one, induction, null, style)),
    ...(more > 0 ? [`  ${more} more are undecided.`] : []),
    ...cut,
  ];
}

type IsOpen = (obligation: Obligation) => boolean;

/** Shows the rows and columns that have an open cell, in blocks of columns that fit the width. */
function gridLines(table: ProofTable<Obligation>, isOpen: IsOpen, style: Style): readonly string[] {
  const openRows = (columns: readonly number[]) =>
    table.rows.filter(({ cells }) => columns.some((column) => cells[column].some(isOpen)));
  const openColumns = [...table.columns.keys()].filter((column) => openRows([column]).length > 0);
  const nameWidth = Math.max(0, ...openRows(openColumns).map(({ lemma }) => lemma.length));
  const widthOf = (column: number): number => Math.max(table.columns[column].length, markWidth) + 2;
  const line = (head: string, cells: readonly string[]): string =>
    `  ${head.padEnd(nameWidth)}  ${cells.join("")}`.trimEnd();
  const widthForCells = style.width - nameWidth - 4; // `line` puts two spaces on each side of the name
  return splitIntoBlocks(openColumns, widthOf, widthForCells).flatMap((block) => {
    const titles = block.map((column) => table.columns[column].padEnd(widthOf(column)));
    const rows = openRows(block).map(({ lemma, cells }) => {
      const texts = block.map((column) => cellText(cells[column].filter(isOpen), widthOf(column), style));
      return line(lemma, texts);
    });
    return [line("", titles), ...rows, ""];
  });
}

/** Splits the columns into consecutive blocks of at most `maxWidth`. Each block has at least one column. */
function splitIntoBlocks(
  columns: readonly number[],
  widthOf: (column: number) => number,
  maxWidth: number,
): readonly (readonly number[])[] {
  const totalWidth = (block: readonly number[]): number => block.reduce((sum, column) => sum + widthOf(column), 0);
  const blocks: number[][] = [];
  for (const column of columns) {
    const block = blocks.at(-1);
    if (block !== undefined && totalWidth([...block, column]) <= maxWidth) block.push(column);
    else blocks.push([column]);
  }
  return blocks;
}

/** Shows the worst status among the open obligations of a cell, or "-" if it has none. */
function cellText(open: readonly Obligation[], width: number, style: Style): string {
  const worst = Object.entries(marks).find(([status]) => open.some((obligation) => statusOf(obligation) === status));
  if (worst === undefined) return "-".padEnd(width);
  const [, { word, color }] = worst;
  return paintFor(style.color)[color](word) + " ".repeat(width - word.length);
}

/** Counts the obligations that the grid leaves out. */
function countText(obligations: readonly Obligation[], isOpen: IsOpen, isCutShort: boolean): string {
  const rest = obligations.filter((obligation) => !isOpen(obligation));
  const sizes = rest.flatMap(({ size }) => size ?? []);
  const cached = rest.filter((obligation) => obligation.isCached).length;
  const all = isCutShort ? `These ${rest.length}` : `All ${rest.length} obligations`;
  const subject = rest.length === obligations.length ? all : `The other ${rest.length}`;
  const bounded = sizes.length === 0 ? "" : `, ${sizes.length} of them up to size ${Math.min(...sizes)}`;
  const counted = rest.length === 0 ? "" : `${subject} hold${bounded}${cached === 0 ? "" : ` (${cached} cached)`}. `;
  return `${counted}--full lists each obligation.`;
}

/** Formats one obligation. `headlineReason` is the reason given in the headline, which the line does not repeat. */
function obligationLine(
  obligation: Obligation,
  { candidate, length }: Induction,
  headlineReason: string | null | undefined,
  style: Style,
): string {
  const status = statusOf(obligation);
  const { word, color } = marks[status];
  const { size, support = [] } = obligation;
  const notes = [
    ...(size === undefined ? [] : [`up to size ${size}`]),
    ...(status === "undecided" &&
    obligation.reason !== null &&
    ![headlineReason, notReached].includes(obligation.reason)
      ? [obligation.reason]
      : []),
    ...(style.full === true && support.length > 0 ? [`by ${support.join(", ")}`] : []),
    ...(style.full === true && length === 1 && lacksSupport(obligation) ? ["support unknown"] : []),
    ...(obligation.isCached ? ["cached"] : []),
  ];
  const mark = paintFor(style.color)[color](word.padEnd(markWidth));
  const note = notes.length === 0 ? "" : `  (${notes.join("; ")})`;
  return `  ${mark} ${obligation.seconds.toFixed(2).padStart(7)} s  ${describe(obligation, shortName(candidate))}${note}`;
}
