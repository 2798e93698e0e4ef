import { type Paint, paintFor } from "../../../core/diagnostic/index.ts";
import type { Compared } from "../../../answer/answer.ts";
import { steps, within } from "../../../answer/headline.ts";
import { compareTable } from "./compare-table.ts";
import type { Style } from "./style.ts";
import { traceText } from "./trace-text.ts";

/** Returns the result of `compare`: whether the checkers agree, and on what. If they disagree, it shows the first
 *  difference, and a path to a state that one of them misses. */
export function comparisonText(answer: Compared, style: Style): string {
  const paint = paintFor(style.color);
  const { points, notes, lost, model } = answer;
  const first = firstDifference(points);
  return [
    sentence(answer, paint),
    ...(first === null ? [] : [`First difference: ${first}.`]),
    "",
    ...compareTable(points, style.width, paint),
    ...notes.flatMap((note, i) => (i === 0 ? ["", note] : [note])),
    ...(lost === null || lost.way.states.length === 1
      ? []
      : ["", "A path to that state:", "", traceText(lost.way, style, model).trimEnd()]),
    "",
  ].join("\n");
}

/** Describes the first difference: by a note if any differing point has one, otherwise by each checker's result. */
function firstDifference(points: Compared["points"]): string | null {
  const differing = points.filter((p) => p.agree === false);
  if (differing.length === 0) return null;
  const [first] = [...differing.filter((p) => p.note !== null), ...differing];
  return (
    first.note ??
    `${first.what}: ${Object.entries(first.said)
      .map((entry) => entry.join(" says "))
      .join(", ")}`
  );
}

function sentence(answer: Compared, paint: Paint): string {
  const {
    verdict,
    points,
    length,
    model: { name },
  } = answer;
  const disagreements = points.filter((p) => p.agree === false).length;
  switch (verdict) {
    case "agree":
      return paint.good(`The checkers agree on ${name} up to ${steps(length)}${within(answer)}.`);
    case "disagree":
      return paint.error(
        `The checkers disagree on ${name} in ${disagreements} ${disagreements === 1 ? "point" : "points"}: one of them is wrong.`,
      );
    case "unknown":
      return paint.warning(
        points.some((p) => p.agree === true)
          ? `Unknown: the checkers agree on ${name} wherever both have a result; some points are undecided.`
          : `Unknown: no two results for ${name} could be compared.`,
      );
  }
}
