import { describePlace, type Paint, paintFor, type Sources } from "../../../core/diagnostic/index.ts";
import {
  describeExpr,
  heaviest,
  heaviestOperators,
  type Profile,
  type ProfileRow,
  shortened,
} from "../../../analysis/profile/index.ts";
import { inAlgorithm } from "../../../core/trace/index.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { makesFormulas } from "../profile-json.ts";
import type { Style } from "./style.ts";

type Texts = Pick<Model, "sources" | "algorithms">;

/** Rows of each table ; characters that an expression has at least. */
const shownOperators = 10;
const shownRows = 20;
const leastText = 48;

/** Tables: definitions with all that they evaluate, and the expressions that cost most by themselves, by formula size
 *  (where formulas are made) and by time. */
export function profileText(profile: Profile, model: Texts, { color, width }: Style): string {
  const { sources } = model;
  const { terms, seconds } = profile.evaluation;
  const paint = paintFor(color);
  const byTime = heaviest(profile, "seconds", shownRows).map((row) => [
    time(row.own.seconds),
    share(row.own.seconds, seconds),
    time(row.all.seconds),
    count(row.calls),
    ...whereAndWhat(row, model),
  ]);
  const times = [
    "Expressions by time:",
    ...table(["self s", "", "total s", "calls", "operator", "location", "expression"], 4, byTime, width, paint),
    "",
  ];
  if (!makesFormulas(profile)) return [...concreteHead(profile, sources, width, paint), "", ...times].join("\n");
  const operators = heaviestOperators(profile, shownOperators).map((row) => [
    count(row.all.terms),
    share(row.all.terms, terms),
    time(row.all.seconds),
    count(row.calls),
    row.name,
    placeOf(describePlace(row.span, sources)),
  ]);
  const byTerms = heaviest(profile, "terms", shownRows).map((row) => [
    count(row.own.terms),
    share(row.own.terms, terms),
    count(row.all.terms),
    count(row.calls),
    ...whereAndWhat(row, model),
  ]);
  return [
    `Profile: ${count(terms)} terms and ${time(seconds)} s of evaluation, excluding solver time.`,
    "",
    ...solverTable(profile, model, width, paint),
    "Operators by inclusive cost:",
    ...table(["terms", "", "seconds", "calls", "operator", "location"], 4, operators, width, paint),
    "",
    "Expressions by formula size:",
    ...table(["self terms", "", "total", "calls", "operator", "location", "expression"], 4, byTerms, width, paint),
    "",
    ...times,
  ].join("\n");
}

/** What the solver was asked about. What takes long is worth a simpler invariant, or a run of its own. */
function solverTable(
  { asked }: Profile,
  { sources, algorithms }: Texts,
  width: number,
  paint: Paint,
): readonly string[] {
  if (asked.length === 0) return [];
  const all = asked.reduce((sum, row) => sum + row.milliseconds, 0) / 1000;
  const rows = asked.slice(0, shownOperators).map(({ milliseconds, questions, span, about }) => {
    const seconds = milliseconds / 1000;
    const place = span === null ? "" : placeOf(describePlace(inAlgorithm(span, algorithms), sources));
    return [time(seconds), share(seconds, all), count(questions), place, about];
  });
  return [
    `Solver, ${time(all)} s, by query:`,
    ...table(["seconds", "", "queries", "location", "subject"], 3, rows, width, paint),
    "",
  ];
}

function concreteHead(profile: Profile, sources: Sources, width: number, paint: Paint): readonly string[] {
  const { seconds } = profile.evaluation;
  const operators = heaviestOperators(profile, shownOperators).map((row) => [
    time(row.all.seconds),
    share(row.all.seconds, seconds),
    count(row.calls),
    row.name,
    placeOf(describePlace(row.span, sources)),
  ]);
  return [
    `Profile: ${time(seconds)} s of evaluation, including profiling overhead and excluding state storage.`,
    "",
    "Operators by inclusive cost:",
    ...table(["seconds", "", "calls", "operator", "location"], 3, operators, width, paint),
  ];
}

const share = (part: number, whole: number): string => (whole === 0 ? "" : `${Math.round((100 * part) / whole)}%`);

function whereAndWhat(row: ProfileRow, { sources, algorithms }: Texts): readonly string[] {
  const { file, line, column, text } = describeExpr(row.expr, sources, algorithms);
  return [row.operator ?? "", placeOf(`${file}:${line}:${column}`), text];
}

/** Without the folders. */
const placeOf = (place: string): string => place.slice(Math.max(place.lastIndexOf("/"), place.lastIndexOf("\\")) + 1);

/** The first columns, `numbers` of them, stand to the right; the last one takes what is left of the line. */
function table(
  heads: readonly string[],
  numbers: number,
  rows: readonly (readonly string[])[],
  width: number,
  paint: Paint,
): readonly string[] {
  const widths = heads.map((head, i) => Math.max(head.length, ...rows.map((row) => row[i].length)));
  const line = (row: readonly string[]): string => {
    const before = row
      .slice(0, -1)
      .map((cell, i) => (i < numbers ? cell.padStart(widths[i]) : cell.padEnd(widths[i])))
      .join("  ");
    return `  ${before}  ${shortened(row[row.length - 1], Math.max(leastText, width - before.length - 4))}`;
  };
  return [paint.faint(line(heads)), ...rows.map(line)];
}

const count = (n: number): string => n.toLocaleString("en");
const time = (seconds: number): string => seconds.toFixed(2);
