import type { Checked, ListedGoal } from "../../answer/index.ts";
import { steps } from "../../answer/headline.ts";
import { scopeOf, withinText } from "../../answer/scope.ts";
import { fileAndLine } from "../../../core/diagnostic/index.ts";
import type { Style } from "./style.ts";

/** Returns the tables of `--coverage`: the premises and the actions, each with its result. */
export function goalsText(answer: Checked, { width, full }: Style): string {
  const { model } = answer;
  const { goals = [] } = answer.details;
  const within = withinText(scopeOf(answer));
  const rows = goals.map((goal) => [resultText(goal), fileAndLine(goal.span, model.sources)]);
  const widths = [0, 1].map((column) => Math.max(...rows.map((row) => row[column].length)));
  const lineOf = ({ name, text }: ListedGoal, i: number): string => {
    const start = `  ${rows[i].map((cell, column) => cell.padEnd(widths[column])).join("  ")}  ${name.replaceAll(/\s+/g, " ")}`;
    if (text === undefined) return start;
    const [characters, room] = [[...text], Math.max(minTextWidth, width - start.length - 2)];
    return `${start}: ${full === true || characters.length <= room ? text : `${characters.slice(0, room - 3).join("")}...`}`;
  };
  const table = (title: string, kind: ListedGoal["kind"]): string => {
    const lines = goals.flatMap((goal, i) => (goal.kind === kind ? [`${lineOf(goal, i)}\n`] : []));
    const reached = goals.filter((goal) => goal.kind === kind && goal.status === "reached").length;
    return lines.length === 0 ? "" : `\n${title}: ${reached} of ${lines.length} reached${within}\n${lines.join("")}`;
  };
  return table("Premises", "premise") + table("Actions", "action");
}

const minTextWidth = 24;

function resultText(goal: ListedGoal): string {
  if (goal.status === "unreachable") return "unreachable";
  if (goal.status === "reached") return goal.depth === null ? "reached" : `depth ${goal.depth}`;
  return goal.depth <= 0 ? "not reached" : `not within ${steps(goal.depth)}`;
}
