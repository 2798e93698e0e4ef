import { abbreviate } from "../../../base/abbreviate.ts";
import { paintFor } from "../../../core/diagnostic/index.ts";
import type { Refusal, StateMisfit } from "../../../analysis/trace-validation/index.ts";
import { readableAction, placeText, shorten } from "../../../core/trace/index.ts";
import type { Followed } from "../../answer/answer.ts";
import { refusalSentence } from "../refusal-sentence.ts";
import { layoutOf } from "./explain-layout.ts";
import { disabledLines } from "./explain-text.ts";
import type { Style } from "./style.ts";

/** The maximum numbers of differing values, and of earlier steps, that are listed for a rejected line. */
const maxMisfits = 8;
const maxEarlierSteps = 6;

/** Returns the output of `talus trace`, which says whether the spec allows a log. If not, it explains the first
 *  rejected line and cites the related earlier lines. */
export function followText(answer: Followed, style: Style): readonly string[] {
  const { result, summary } = answer;
  const verdict = verdictLines(answer, style);
  if (result.kind === "accepted") return [...verdict, ...summaryLines(answer)];
  return summary.skipped + summary.ignored.length === 0 ? verdict : [...verdict, "", ...summaryLines(answer)];
}

function summaryLines({ lines, result, summary }: Followed): readonly string[] {
  const { skipped, unordered, compared, ignored, invariants, uncheckedProperties } = summary;
  const list = (names: readonly string[]): string => names.join(", ") || "none";
  const checked = lines + (result.kind === "refused" ? 1 : 0);
  const withoutClock = unordered === 0 ? "" : `; ${unordered} without a clock, which may interleave in any order`;
  return [
    `  Lines: ${checked} checked, ${skipped} skipped${withoutClock}.`,
    `  Fields compared: ${list(compared)}. Ignored: ${list(ignored)}.`,
    ...(invariants.length === 0 ? [] : [`  Invariants checked: ${list(invariants)}.`]),
    ...(uncheckedProperties.length === 0 ? [] : [`  Properties not checked: ${list(uncheckedProperties)}.`]),
  ];
}

function verdictLines({ model, lines, result, trace }: Followed, style: Style): readonly string[] {
  const paint = paintFor(style.color);
  const count = `${lines} ${lines === 1 ? "line" : "lines"}`;
  switch (result.kind) {
    case "accepted": {
      const unlogged = trace.states.length - 1 - lines;
      const more = unlogged > 0 ? `, with ${unlogged} unlogged ${unlogged === 1 ? "step" : "steps"}` : "";
      return [paint.good(`${model.name} allows this log: ${count}${more}.`)];
    }
    case "unknown":
      return [paint.warning(`Unknown: ${result.reason}. Accepted so far: ${count}.`)];
    case "refused": {
      const { refusal } = result;
      const { file, line } = refusal.line;
      const isViolation = refusal.reason.kind === "invariant";
      const state = isViolation ? (trace.states.at(-1)?.values ?? []) : [];
      return [
        paint.error(`Line ${line}${isViolation ? "" : " cannot happen"}: ${refusalSentence(refusal)}.`),
        paint.faint(`  ${file}:${line}`),
        ...state.map((value, v) => `  ${trace.variables[v]} = ${shorten(value, Math.max(20, style.width - 20))}`),
        ...reasonLines(refusal, style, model.sources),
      ];
    }
  }
}

/** Gives the details of a rejection: the false guards or differing values, the steps that set those values, and other
 *  steps that would match the line. */
function reasonLines(
  { reason, instead, since }: Refusal,
  style: Style,
  sources: Followed["model"]["sources"],
): string[] {
  const layout = layoutOf(style.color, style.width, sources);
  const disabled = reason.kind === "disabled" ? ["", ...disabledLines(reason.action, layout, new Set())] : [];
  const misfits =
    reason.kind === "values" && reason.misfits.length > 1
      ? ["", ...reason.misfits.slice(0, maxMisfits).map((misfit) => misfitLine(misfit, style.width))]
      : [];
  const history = since.slice(0, maxEarlierSteps).map(({ text, candidate: { line, action } }) => {
    const step = action === null ? "" : `: ${readableAction(action)}`;
    return `  ${text} since ${line === null ? "an unlogged step" : `line ${line.line}`}${step}`;
  });
  return [
    ...disabled,
    ...misfits,
    ...(history.length === 0 ? [] : ["", ...new Set(history)]),
    ...(instead.length === 0 ? [] : ["", `  ${instead.join(" or ")} would produce the values of this line.`]),
  ];
}

/** Describes one value of the spec that differs from the logged one. */
function misfitLine({ name, path, value, said }: StateMisfit, width: number): string {
  const actual = value === null ? "absent" : shorten(value, Math.max(20, width - 40));
  return `  ${abbreviate(placeText(name, path))} is ${abbreviate(actual, Math.max(200, width))}; the log says ${abbreviate(said)}`;
}
