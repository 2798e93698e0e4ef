import type { Expr, Problem } from "../../core/ir/ir.ts";
import { sameState } from "../../core/value/state-map.ts";
import { createLevelled } from "../../eval/explicit/index.ts";
import { keyOf } from "../../eval/problem/named-actions.ts";
import { type Budget, tuning } from "../../runtime/index.ts";
import { actionGoals, GoalTable, searchGoals, withinConstraints } from "../goals/index.ts";
import type { CoverageTracker } from "./coverage-tracker.ts";
import { newNode } from "./state-graph.ts";

/** Looks by guided search for the actions that are still uncovered, and records a behaviour for each that it reaches.
 *  Precondition: the goals of the tracker are actions. */
export async function coverDeepActions(
  problem: Problem & { readonly next: Expr },
  tracker: CoverageTracker,
  length: number,
  budget: Budget,
): Promise<void> {
  const covered = new Set([...tracker.found.keys()].map(keyOf));
  const goals = actionGoals(problem)
    .filter((goal) => !covered.has(keyOf(goal)))
    .map((goal) => withinConstraints(problem, goal));
  const table = new GoalTable(problem, goals, length);
  await searchGoals(table, { budget, workSeconds: tuning.goals.thorough.min, shortens: true });
  const { evaluator, atLevel } = createLevelled(problem.program);
  for (const goal of goals) {
    const nodes = (table.traceOf(goal)?.states ?? []).map(({ values }, depth) => newNode(values, depth));
    for (const [i, to] of nodes.slice(1).entries()) {
      atLevel(i + 1);
      // several actions may take one step, and the trace names only the first
      for (const { values, action } of evaluator.successors(problem.next, nodes[i].values)) {
        if (!sameState(values, to.values)) continue;
        const edge = { from: nodes[i], action, to };
        to.parent ??= edge;
        tracker.recordStep(edge);
      }
    }
  }
}
