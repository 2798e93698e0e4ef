import { type Paint, paintFor, wrapWords } from "../../../core/diagnostic/index.ts";
import type { Compared } from "../../answer/answer.ts";
import { steps, within } from "../../answer/headline.ts";
import type { Style } from "./style.ts";
import { traceText } from "./trace-text.ts";
import { parties, type Point } from "../../../analysis/compare/point.ts";

/** Returns the result of `compare`: whether the checkers agree, and on what. If they disagree, it shows the first
 *  difference, and a path to a state that one of them misses. */
export function comparisonText(answer: Compared, style: Style): string {
  const paint = paintFor(style.color);
  const { points, notes, lost, model } = answer;
  const difference = firstDifference(points);
  const hasPath = lost !== null && lost.way.states.length !== 1;
  return [
    sentence(answer, paint),
    ...(difference === null ? [] : [`First difference: ${difference}.`]),
    "",
    ...compareTable(points, style.width, paint),
    ...(notes.length === 0 ? [] : ["", ...notes]),
    ...(hasPath ? ["", "A path to that state:", "", traceText(lost.way, style, model).trimEnd()] : []),
    "",
  ].join("\n");
}

/** Describes the first difference. A "point" is a row of the comparison table; those with a note come first. */
function firstDifference(points: Compared["points"]): string | null {
  const differing = points.filter(({ agree }) => agree === false);
  if (differing.length === 0) return null;
  const { note, what, said } = differing.find((point) => point.note !== null) ?? differing[0];
  const results = Object.entries(said).map(([checker, result]) => `${checker} says ${result}`);
  return note ?? `${what}: ${results.join(", ")}`;
}

function sentence(answer: Compared, paint: Paint): string {
  const { verdict, points, length } = answer;
  const { name } = answer.model;
  const disagreements = points.filter(({ agree }) => agree === false).length;
  switch (verdict) {
    case "agree":
      return paint.good(`The checkers agree on ${name} up to ${steps(length)}${within(answer)}.`);
    case "disagree":
      return paint.error(
        `The checkers disagree on ${name} in ${disagreements} ${disagreements === 1 ? "point" : "points"}: one of them is wrong.`,
      );
    case "unknown":
      return paint.warning(
        points.some(({ agree }) => agree === true)
          ? `Unknown: the checkers agree on ${name} wherever both have a result; some points are undecided.`
          : `Unknown: no two results for ${name} could be compared.`,
      );
  }
}

/** The points as a table for people, with a column for each checker that says anything, and under a line what its notes
 *  say. */
function compareTable(points: readonly Point[], width: number, paint: Paint): readonly string[] {
  const columns = parties.filter((name) => points.some((p) => p.said[name] !== undefined));
  const cell = (text: string): string => (text.length <= 30 ? text : `${text.slice(0, 27)}...`);
  const rows = points.map((p) => [p.what, ...columns.map((name) => cell(p.said[name] ?? ""))]);
  const head = ["", ...columns];
  const widths = head.map((text, i) => Math.max(text.length, ...rows.map((row) => row[i].length)));
  const line = (cells: readonly string[]): string => cells.map((text, i) => text.padEnd(widths[i])).join("  ");
  return [
    paint.strong(line(head).trimEnd()),
    ...points.flatMap((p, i) => [
      `${line(rows[i])}  ${mark(p, paint)}`,
      ...notes(p, width).map((text) => paint.faint(`    ${text}`)),
    ]),
  ];
}

function mark(p: Point, paint: Paint): string {
  if (p.agree === null) return paint.warning("unknown");
  return p.agree ? paint.good("agree") : paint.error("DIFFER");
}

/** The note of a point, and for one that differs everything that the cells may have cut. */
function notes(p: Point, width: number): readonly string[] {
  const whole =
    p.agree === true
      ? []
      : parties.flatMap((name) =>
          p.said[name] !== undefined && p.said[name].length > 30 ? [`${name}: ${p.said[name]}`] : [],
        );
  return [...whole, ...(p.note === null ? [] : [p.note])].flatMap((text) =>
    wrapWords(text.replaceAll(/\s+/g, " "), Math.max(40, width - 4)).split("\n"),
  );
}
