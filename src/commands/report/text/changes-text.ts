import type { BlockedTrace, Changes, GoalName } from "../../answer/changes.ts";
import type { Checked } from "../../answer/index.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import { type Layout, layoutOf } from "./explain-layout.ts";
import { disabledLines } from "./explain-text.ts";
import { checkName, resultText } from "./obligations-text.ts";
import { essential, plain, type Section } from "./section.ts";
import type { Style } from "./style.ts";

/** Returns the differences from the earlier runs; none if the run had no hints. */
export function changesSections(
  { details: { changes }, model, problem }: Checked,
  { color, width }: Style,
): readonly Section[] {
  if (changes === undefined) return [];
  const layout = layoutOf(color, width, model.sources);
  const isConstrained = problem !== null && checksOf(problem, "restriction").length > 0;
  const lost = changes.lost.map((goal) => layout.paint.warning(lostLine(goal, isConstrained)));
  const summary = indented([...changes.checks.map(checkLine), ...lost]);
  return [
    essential(`\n${layout.paint.strong("Changes since the last run")}\n${summary}`),
    ...changes.blocked.flatMap((blocked) => blockedSections(blocked, layout)),
  ];
}

const indented = (lines: readonly string[]): string => lines.map((line) => `  ${line}\n`).join("");

const earlierResults = { violated: "was violated", holds: "held up to a bound", proved: "was proved" } as const;

function checkLine({ before, beforeWithin, now }: Changes["checks"][number]): string {
  const scope = beforeWithin.length === 0 ? "" : ` within ${beforeWithin.join(" and ")}`;
  return `${checkName(now)}: ${resultText(now)} (${earlierResults[before]}${scope}).`;
}

function lostLine({ kind, name, text }: GoalName, isConstrained: boolean): string {
  const subject = { action: `Action ${name}`, witness: `Witness ${name}`, premise: `The premise ${text} of ${name}` };
  return `${subject[kind]} was reached, and is now unreachable${isConstrained ? " within the constraints" : ""}.`;
}

function blockedSections({ check, step, action, guard, constraint }: BlockedTrace, layout: Layout): readonly Section[] {
  const trace = check === null ? "error trace" : check === "no deadlock" ? "deadlock" : `counterexample of ${check}`;
  const place = step === 0 ? "its initial state" : `the step to state ${step + 1}`;
  const lead = layout.paint.good(`The old ${trace} is blocked at ${place}`);
  // here a failing guard is good news
  const calm = { ...layout, paint: { ...layout.paint, error: layout.paint.strong } };
  if (guard !== undefined)
    return [essential(indented([`${lead}:`])), plain(indented(disabledLines(guard, calm, new Set())))];
  const gone = step === 0 ? "no longer allows it" : "is no longer a step with the same choices";
  const cause = constraint === undefined ? gone : `leaves the constraint ${constraint}`;
  return [essential(indented([`${lead}: ${action} ${cause}.`]))];
}
