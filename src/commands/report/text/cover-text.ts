import { plural } from "../../../base/format-count.ts";
import { paintFor } from "../../../core/diagnostic/index.ts";
import type { CoverGoal, Missing } from "../../../analysis/test-generation/index.ts";
import { readableAction } from "../../../core/trace/index.ts";
import type { Covered } from "../../answer/answer.ts";
import { withinText } from "../../answer/scope.ts";
import { statusOfUncovered, type UncoveredStatus, whyNotFound } from "../../answer/uncovered.ts";
import { cutText, goalText, needsText } from "../cover-words.ts";
import { steps } from "../../answer/headline.ts";
import { layoutOf } from "./explain-layout.ts";
import { disabledLines } from "./explain-text.ts";
import type { Style } from "./style.ts";

const nouns: Readonly<Record<CoverGoal, readonly [singular: string, plural: string]>> = {
  actions: ["action", "actions"],
  pairs: ["pair of actions", "pairs of actions"],
  branches: ["branch", "branches"],
  all: ["goal", "goals"],
};

/** The maximum number of uncovered goals to list: many pairs of actions are often impossible. */
const shownMissing = 20;

/** Returns the output of `talus tests`: the actions of each generated behaviour, and then the goals that no behaviour
 *  covers. */
export function coverText(answer: Covered, style: Style): readonly string[] {
  const { goal } = answer;
  const { behaviours, missing, outcomes = 0 } = answer.report;
  const paint = paintFor(style.color);
  const covered = new Set(behaviours.flatMap(({ covers }) => covers));
  const count = covered.size;
  const hasWitness = [...covered, ...missing].some(({ kind }) => kind === "witness");
  const noun = (n: number): string => `${n} ${nouns[hasWitness ? "all" : goal][n === 1 ? 0 : 1]}`;
  const tests = `${behaviours.length} ${behaviours.length === 1 ? "behaviour covers" : "behaviours cover"}`;
  const also = outcomes === 0 ? "" : `, and ${plural(outcomes, "outcome")} of expressions`;
  const head = `${tests} ${count === 0 ? "nothing" : noun(count)} of ${count + missing.length}${also}.`;
  const listed = behaviours.flatMap(({ trace, paths }, i) => [
    "",
    paint.strong(`Test ${i + 1}, ${steps(trace.states.length - 1)}`),
    ...paths.map(({ action }, step) => {
      const names = [trace.states[step + 1].action ?? action, action].map(readableAction);
      return `  ${[...new Set(names)].join(" > ")}`;
    }),
  ]);
  if (missing.length === 0) return [paint.good(head), ...listed];
  return [paint.warning(head), ...listed, "", ...missingLines(answer, style)];
}

/** Lists the uncovered goals under the claim about each, with the reason why each action is disabled. */
function missingLines(answer: Covered, style: Style): readonly string[] {
  const { goal, report, model } = answer;
  const { missing } = report;
  const layout = layoutOf(style.color, style.width, model.sources);
  const explained = new Set<string>();
  const linesOf = (missed: Missing): readonly string[] => {
    const name = goalText(missed, model, goal === "branches" || needsText(missed));
    const reasons = missed.why === null || goal === "pairs" ? [] : disabledLines(missed.why, layout, explained);
    return [name, ...reasons].map((line) => `  ${line}`);
  };
  const groups = Map.groupBy(missing.slice(0, shownMissing), (missed) => statusOfUncovered(answer, missed));
  const more = missing.length > shownMissing ? [`  and ${missing.length - shownMissing} more`] : [];
  const { strong } = paintFor(style.color);
  const listed = [...groups].flatMap(([status, goals]) => [
    strong(headingOf(answer, status)),
    ...goals.flatMap(linesOf),
  ]);
  return [...listed, ...more];
}

function headingOf(answer: Covered, status: UncoveredStatus): string {
  const { report, scope } = answer;
  const claims = {
    unreachable: "Unreachable",
    redundant: "No step depends on these branches",
    "not found": report.cut === "steps" ? "Not covered" : "Not found",
  };
  const why = (report.cut === null ? whyNotFound(answer) : null) ?? cutText(report);
  return `${claims[status]}${withinText(scope)} (${why}):`;
}
