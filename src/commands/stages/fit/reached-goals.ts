// An instance that is too small passes because nothing happens in it. Its actions and premises show that.
import { actionGoals, type Goal, GoalTable, premisesOf, searchGoals } from "../../../analysis/goals/index.ts";
import type { Checked } from "../../answer/index.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { untakenBy } from "../../../engines/shared/states/vacuity-of.ts";
import { keyOf, labelActions, listActions } from "../../../semantics/actions/index.ts";
import { untakenAmong } from "../../../semantics/verdict/untaken.ts";
import { isComplete } from "../../../semantics/verdict/verdict.ts";
import type { Budget } from "../../../runtime/index.ts";

type Named = Pick<Goal, "name" | "span">;

/** Whether a list has this goal, which may be that of another instance. */
const has = (goals: readonly Named[], { name, span }: Named): boolean =>
  goals.some((other) => other.name === name && other.span.file === span.file && other.span.start === span.start);

/** Returns the actions and premises that a short search reaches; with `among`, only those. */
export async function reachedGoals(
  problem: Problem,
  budget: Budget,
  workSeconds: number,
  among?: readonly Named[],
): Promise<readonly Goal[]> {
  const goals = [...actionGoals(problem), ...premisesOf(problem)].filter((goal) => !among || has(among, goal));
  const table = new GoalTable(problem, goals);
  await searchGoals(table, { budget, workSeconds });
  return goals.filter((goal) => table.resultOf(goal).status === "reached");
}

/** Returns the actions that a run has not seen taken; undefined if it has kept no record. */
export function untakenIn({
  problem,
  details: { untaken, search, innerActions },
}: Checked): readonly Named[] | undefined {
  if (problem?.next == null) return untaken;
  const untakenLabels = untaken ?? (search && untakenBy(problem, search.actions, 0));
  if (untakenLabels === undefined) return undefined;
  const labels = new Set(labelActions(problem.program, problem.next).map(keyOf));
  const reached = innerActions?.filter(({ status }) => status === "reached") ?? [];
  return listActions(problem).filter((action) =>
    labels.has(action.key)
      ? has(untakenLabels, action)
      : !has(reached, action) && untakenAmong([action], untakenLabels).length > 0,
  );
}

/** Searches for the inner actions that a complete run has left open, and adds those that it reaches to the answer. */
export async function withInnerActions(answer: Checked, budget: Budget, workSeconds: number): Promise<Checked> {
  const { problem, verdict, details } = answer;
  const open = (details.innerActions ?? []).filter(({ status }) => status === "not reached");
  if (problem === null || open.length === 0 || !isComplete(verdict)) return answer;
  const reached = await reachedGoals(problem, budget, workSeconds, open);
  const innerActions = details.innerActions?.map((action) =>
    has(reached, action) ? { ...action, status: "reached" as const, depth: null } : action,
  );
  return { ...answer, details: { ...details, innerActions } };
}

/** Returns the actions that a run has taken, if it lists the others. */
export function takenIn(answer: Checked): readonly Goal[] {
  const [{ problem }, untaken] = [answer, untakenIn(answer)];
  return problem === null || untaken === undefined ? [] : actionGoals(problem).filter((goal) => !has(untaken, goal));
}

/** Returns those of the goals that an answer reports as not reached. */
export function missedBy(answer: Checked, wanted: readonly Goal[]): readonly Goal[] {
  const { goals = [] } = answer.details;
  const missed = [...(untakenIn(answer) ?? []), ...goals.filter(({ status }) => status !== "reached")];
  return wanted.filter((goal) => has(missed, goal));
}
