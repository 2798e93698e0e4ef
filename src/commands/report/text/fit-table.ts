import { paintFor } from "../../../core/diagnostic/index.ts";
import { type FitInstance, instanceText, largestComplete } from "../../answer/fit.ts";
import { markedRow } from "./marks.ts";
import type { Style } from "./style.ts";

const marks = { complete: "proved", error: "failed", unfinished: "open", invalid: "skipped" } as const;

/** The columns that the table leaves to the results, if it can. */
const resultWidth = 36;

/** Returns the table of `--fit`: a column for each constant and bound, and a row for each instance with its last result,
 *  the smallest first. A heading that makes the table too wide moves to a legend. */
export function fitTable(instances: readonly FitInstance[], style: Style): readonly string[] {
  const paint = paintFor(style.color);
  const best = largestComplete(instances);
  const latest = new Map(instances.map((one) => [instanceText(one), one]));
  if (best !== undefined) latest.set(instanceText(best), best);
  const rows = [...latest.values()].sort((a, b) => volumeOf(a) - volumeOf(b));
  const cells = rows.map(({ sizes }) => sizes.map(({ size, isBound }) => (isBound ? `<= ${size}` : String(size))));
  const labels = rows[0].sizes.map(({ label }) => label);
  const headings = [...labels];
  const widthOf = (column: number): number =>
    Math.max(headings[column].length, ...cells.map((row) => row[column].length));
  const line = (texts: readonly string[]): string => texts.map((text, i) => `${text.padEnd(widthOf(i))}  `).join("");
  for (const column of [...labels.keys()].sort((a, b) => labels[b].length - labels[a].length)) {
    const note = `(${column + 1})`;
    if (line(headings).length + resultWidth > style.width && labels[column].length > note.length + 2)
      headings[column] = note;
  }
  return [
    paint.strong(`    ${line(headings)}`.trimEnd()),
    ...rows.map((one, i) => {
      const text = line(cells[i]) + one.result;
      return markedRow(marks[one.status], one === best ? paint.strong(text) : text, style);
    }),
    ...labels.flatMap((label, i) => (headings[i] === label ? [] : [paint.faint(`    ${headings[i]} ${label}`)])),
  ];
}

const volumeOf = ({ sizes }: FitInstance): number => sizes.reduce((product, { size }) => product * size, 1);
