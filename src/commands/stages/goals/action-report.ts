import { actionGoals, type Goal, type GoalResult, type GoalTable } from "../../../analysis/goals/index.ts";
import type { Checked } from "../../answer/index.ts";
import { keyOf } from "../../../semantics/problem/named-actions.ts";
import { type Untaken, untakenByAll, untakenFindings } from "../../../semantics/verdict/untaken.ts";
import { untakenBy } from "../../../engines/shared/states/vacuity-of.ts";
import type { GoalReport, GoalSubject } from "./goal-report.ts";

/** Makes a goal of each action that the engines have neither taken nor excluded, and renews their warnings (W603). */
export function actionReport({ answer, problem, depth, listsAll }: GoalSubject): GoalReport {
  const { untaken, coverage, search } = answer.details;
  const counted = untakenBy(problem, search?.actions ?? [], 0);
  const lists = [counted, untaken, coverage?.untaken].filter((list) => list !== undefined);
  const stepsByKey = new Map(untakenByAll(lists).map((action) => [keyOf(action), action.steps ?? Infinity]));
  const all = listsAll || stepsByKey.size > 0 ? actionGoals(problem) : [];
  const goals = all.filter((goal) => {
    const steps = stepsByKey.get(keyOf(goal));
    return listsAll ? steps !== Infinity : steps !== undefined && steps < depth;
  });
  const resultOf = (goal: Goal, table: GoalTable): GoalResult => {
    const own: GoalResult = goals.includes(goal) ? table.resultOf(goal) : { status: "not reached", depth: -1 };
    const steps = stepsByKey.get(keyOf(goal));
    if (own.status === "reached") return own;
    if (steps === undefined) return { status: "reached", depth: null };
    if (own.status === "unreachable" || steps === Infinity) return { status: "unreachable" };
    return { ...own, depth: Math.max(own.depth, steps) };
  };
  const addTo = (given: Checked, table: GoalTable): Checked => {
    if (all.length === 0) return given;
    const listed = all.map((goal) => ({
      kind: "action" as const,
      name: goal.name,
      span: goal.span,
      ...resultOf(goal, table),
    }));
    const left = listed.flatMap(({ name, span, ...result }): readonly Untaken[] =>
      result.status === "reached" ? [] : [{ name, span, steps: result.status === "unreachable" ? null : result.depth }],
    );
    // a search for goals that has stopped short of the answer's depth is no reason for a warning
    const notable = left.map((one) =>
      (one.steps ?? Infinity) < depth ? { ...one, steps: stepsByKey.get(keyOf(one)) ?? 0 } : one,
    );
    const warnings = [...given.warnings.filter(({ code }) => code !== "W603"), ...untakenFindings(notable)];
    return { ...given, warnings, details: { ...given.details, untaken: left, ...(listsAll && { goals: listed }) } };
  };
  return { goals, addTo };
}
