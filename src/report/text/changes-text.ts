import type { BlockedTrace, Changes, GoalName } from "../../answer/changes.ts";
import type { Checked } from "../../answer/index.ts";
import { type Layout, layoutOf } from "./explain-layout.ts";
import { disabledLines } from "./explain-text.ts";
import { resultText } from "./obligations-text.ts";
import { essential, plain, type Section } from "./section.ts";
import type { Style } from "./style.ts";

/** Returns the differences from the earlier runs; none if the run had no hints. */
export function changesSections({ details: { changes }, model }: Checked, { color, width }: Style): readonly Section[] {
  if (changes === undefined) return [];
  const layout = layoutOf(color, width, model.sources);
  const lost = changes.lost.map((goal) => layout.paint.warning(lostLine(goal)));
  const summary = indented([...changes.checks.map(checkLine), ...lost]);
  return [
    essential(`\n${layout.paint.strong("Changes since the last run")}\n${summary}`),
    ...changes.blocked.flatMap((blocked) => blockedSections(blocked, layout)),
  ];
}

const indented = (lines: readonly string[]): string => lines.map((line) => `  ${line}\n`).join("");

const earlierResults = { violated: "was violated", holds: "held up to a bound", proved: "was proved" } as const;

const checkLine = ({ before, now }: Changes["checks"][number]): string =>
  `${now.name}: ${resultText(now)} (${earlierResults[before]}).`;

function lostLine({ kind, name, text }: GoalName): string {
  const subject = { action: `Action ${name}`, witness: `Witness ${name}`, premise: `The premise ${text} of ${name}` };
  return `${subject[kind]} was reached, and is now unreachable.`;
}

function blockedSections({ check, step, action, guard, constraint }: BlockedTrace, layout: Layout): readonly Section[] {
  const trace = check === null ? "error trace" : check === "no deadlock" ? "deadlock" : `counterexample of ${check}`;
  const place = step === 0 ? "its initial state" : `step ${step}`;
  const lead = `The old ${trace} is blocked at ${place}`;
  if (guard !== undefined)
    return [essential(indented([`${lead}:`])), plain(indented(disabledLines(guard, layout, new Set())))];
  const cause =
    constraint === undefined ? "is no longer a step with the same choices" : `leaves the constraint ${constraint}`;
  return [essential(indented([`${lead}: ${action} ${cause}.`]))];
}
