import type { Induction } from "../../../answer/answer.ts";
import {
  describe,
  firstOpen,
  type Obligation,
  statusOf,
  unfinished,
} from "../../../certificate/induction/obligation.ts";
import { type Paint, paintFor } from "../../../core/diagnostic/index.ts";
import { type ProofTable, proofTable } from "../proof-table.ts";
import type { Style } from "./style.ts";

/** A proof with more obligations shows only the open part of its table. */
const maxListed = 20;

const marks = {
  failed: ["FAILS", "error"],
  undecided: ["unknown", "warning"],
  bounded: ["bounded", "warning"],
  proved: ["holds", "good"],
} as const satisfies Record<ReturnType<typeof statusOf>, readonly [string, keyof Paint]>;

const markWidth = "unknown".length;

/** Lists the obligations of an induction and the unneeded lemmas. `full` lists every obligation with the lemmas that
 *  its proof uses. */
export function proofLines(induction: Induction, style: Style): readonly string[] {
  const { candidate, unneeded = [] } = induction;
  const obligations = induction.obligations.filter((o) => o.reason !== unfinished);
  const hasFailed = obligations.some((o) => o.answer === "fails");
  const headlineReason = hasFailed ? null : firstOpen(induction.obligations)?.reason;
  const lineOf = (o: Obligation): string => obligationLine(o, candidate.name, headlineReason, style);
  const unneededLines = unneeded.length === 0 ? [] : ["", `The proof does not need ${unneeded.join(", ")}.`];
  if (obligations.length <= maxListed || style.full === true) return [...obligations.map(lineOf), ...unneededLines];
  // after a failure, nothing is tried for larger sizes
  const isOpen = (o: Obligation): boolean => o.answer !== "holds" && !(hasFailed && o.size !== undefined);
  const table = proofTable(induction);
  const open = [...gridLines(table, isOpen, style), ...table.others.filter(isOpen).map(lineOf)];
  return [...open, `  ${countText(obligations, isOpen)}`, ...unneededLines];
}

/** The rows and columns with an open cell, in blocks that fit the width. */
function gridLines(table: ProofTable<Obligation>, isOpen: (o: Obligation) => boolean, style: Style): readonly string[] {
  const paint = paintFor(style.color);
  const openRows = (columns: readonly number[]) =>
    table.rows.filter(({ cells }) => columns.some((i) => cells[i].some(isOpen)));
  const shown = [...table.columns.keys()].filter((i) => openRows([i]).length > 0);
  const nameWidth = Math.max(0, ...openRows(shown).map(({ lemma }) => lemma.length));
  const widthOf = (i: number): number => Math.max(table.columns[i].length, markWidth) + 2;
  const blocks: number[][] = [];
  for (const i of shown) {
    const block = blocks.at(-1);
    if (block !== undefined && [...block, i].reduce((sum, j) => sum + widthOf(j), nameWidth + 4) <= style.width)
      block.push(i);
    else blocks.push([i]);
  }
  const line = (head: string, cells: readonly string[]): string =>
    `  ${head.padEnd(nameWidth)}  ${cells.join("")}`.trimEnd();
  const cellText = (cell: readonly Obligation[], width: number): string => {
    const mark = Object.entries(marks).find(([status]) => cell.some((o) => isOpen(o) && statusOf(o) === status))?.[1];
    return mark === undefined ? "-".padEnd(width) : paint[mark[1]](mark[0]) + " ".repeat(width - mark[0].length);
  };
  return blocks.flatMap((block) => [
    line(
      "",
      block.map((i) => table.columns[i].padEnd(widthOf(i))),
    ),
    ...openRows(block).map(({ lemma, cells }) =>
      line(
        lemma,
        block.map((i) => cellText(cells[i], widthOf(i))),
      ),
    ),
    "",
  ]);
}

function countText(obligations: readonly Obligation[], isOpen: (o: Obligation) => boolean): string {
  const rest = obligations.filter((o) => !isOpen(o));
  const sizes = rest.flatMap(({ size }) => size ?? []);
  const cached = rest.filter((o) => o.isCached).length;
  const subject = rest.length === obligations.length ? `All ${rest.length} obligations` : `The other ${rest.length}`;
  const bounded = sizes.length === 0 ? "" : `, ${sizes.length} of them up to size ${Math.min(...sizes)}`;
  const counted = rest.length === 0 ? "" : `${subject} hold${bounded}${cached === 0 ? "" : ` (${cached} cached)`}. `;
  return `${counted}--full lists each obligation.`;
}

/** Formats one obligation. `headlineReason` is the reason given in the headline, which the line does not repeat. */
function obligationLine(o: Obligation, name: string, headlineReason: string | null | undefined, style: Style): string {
  const status = statusOf(o);
  const [word, color] = marks[status];
  const { size, support = [] } = o;
  const notes = [
    ...(size === undefined ? [] : [`up to size ${size}`]),
    ...(status === "undecided" && o.reason !== headlineReason && o.reason !== null ? [o.reason] : []),
    ...(style.full === true && support.length > 0 ? [`by ${support.join(", ")}`] : []),
    ...(o.isCached ? ["cached"] : []),
  ];
  const mark = paintFor(style.color)[color](word.padEnd(markWidth));
  const note = notes.length === 0 ? "" : `  (${notes.join("; ")})`;
  return `  ${mark} ${o.seconds.toFixed(2).padStart(7)} s  ${describe(o, name)}${note}`;
}
