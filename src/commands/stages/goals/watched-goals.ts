// If the bounded search runs alone, it decides goals in its own unrolling. This file tells it the goals, and passes its
// results to the table of the stage, whose searches then get only the rest.
import { actionGoal, type Goal, GoalTable, premisesOf } from "../../../analysis/goals/index.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { keyOf, labelActions } from "../../../semantics/actions/index.ts";
import { unknownVerdict } from "../../../semantics/verdict/verdict.ts";
import type { GoalProgress, GoalWatch, WatchedGoal } from "../../../semantics/verdict/report.ts";

/** The results of bounded searches for the goals of their problems. A run may pose several problems. */
export class WatchedGoals {
  readonly #results = new Map<Problem, ReadonlyMap<Goal | string, GoalProgress>>();
  readonly #listsAll: boolean;

  /** `listsAll`: every premise is wanted, and not only those that could cause a warning. */
  constructor(listsAll: boolean) {
    this.#listsAll = listsAll;
  }

  /** Returns the goals for a bounded search of this problem. */
  watch(problem: Problem): GoalWatch {
    const labels = problem.next === null ? [] : labelActions(problem.program, problem.next);
    const actions = labels
      .filter(({ isPartial }) => !isPartial)
      .map((label): Goal => ({ ...actionGoal(problem, { ...label, key: keyOf(label) }), label: keyOf(label) }));
    const premises = premisesOf(problem).filter(({ guards }) => this.#listsAll || guards !== "subformula");
    const goals = [...actions, ...premises];
    const table = new GoalTable(problem, goals);
    const watched = new Map<WatchedGoal, Goal>();
    for (const goal of goals) {
      const isAboutInit = goal.negations.every(({ about }) => about === "initial state");
      if (!table.isSearchable(goal) || goal.isPartial === true || isAboutInit) continue;
      watched.set({ negations: table.checksOf(goal), label: goal.label === undefined ? undefined : goal }, goal);
    }
    const onDecided: GoalWatch["onDecided"] = (progress) => {
      const results = new Map<Goal | string, GoalProgress>();
      for (const [one, goal] of watched) {
        const result = progress.get(one);
        if (result !== undefined) results.set(identityOf(goal), result);
      }
      this.#results.set(problem, results);
    };
    return { goals: [...watched.keys()], onDecided };
  }

  /** Records the results for these goals in their table. No exclusion goes beyond the `depth` of the final answer. */
  addTo(table: GoalTable, goals: readonly Goal[], depth: number): void {
    for (const goal of goals) {
      const result = this.#results.get(table.problem)?.get(identityOf(goal));
      if (result === undefined) continue;
      const [{ name }] = table.checksOf(goal);
      if (result.status === "excluded") table.exclude(name, Math.min(result.depth, depth));
      else if (result.depth <= table.length) table.reach(name, result.depth, () => unknownVerdict("no trace was kept"));
    }
  }
}

/** `premisesOf` returns the same objects at each call, whereas the goal of an action is built anew. */
const identityOf = (goal: Goal): Goal | string => goal.label ?? goal;
