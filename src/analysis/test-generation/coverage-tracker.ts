import { createLevelled, EvaluationError, type Levelled, type Successor } from "../../eval/explicit/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { keyOf, namedActions } from "../../eval/problem/named-actions.ts";
import { sameState } from "../../core/value/state-map.ts";
import { type Branch, branchesOf } from "./branches.ts";
import type { CoverGoal, Goal } from "./goal.ts";
import { type StateNode, stepsTo, type Edge } from "./state-graph.ts";

/** Tracks the coverage goals during the search of cover.ts, and a shortest behaviour for each goal that is covered so
 *  far. An action or a pair is covered by the labels of steps. A branch is covered by a step that is impossible in a
 *  copy of the program without that branch. */
export class CoverageTracker {
  readonly goals: Goal[];
  /** The shortest known behaviour for each covered goal. */
  readonly found = new Map<Goal, readonly Edge[]>();
  /** Branches whose path condition failed to evaluate in some state, so that a covering step may have been missed. */
  readonly undecided = new Set<Goal>();
  readonly #criterion: CoverGoal;
  readonly #goalsByKey = new Map<string, Goal>();
  /** Each branch, with an evaluator for the program without it. */
  readonly #branches: readonly (Branch & { readonly levelled: Levelled })[];
  readonly #next: Expr;
  /** The names of the actions that can label a step. */
  readonly #actionNames: ReadonlySet<string>;
  /** For each branch, caches the successors of the last state in the program without that branch. */
  readonly #remaining = new Map<Levelled, { readonly from: StateNode; readonly steps: readonly Successor[] }>();

  constructor({ program }: Problem, next: Expr, criterion: CoverGoal) {
    this.#criterion = criterion;
    this.#next = next;
    const branches = criterion === "branches" ? branchesOf(program, next) : [];
    this.#branches = branches.map((branch) => ({ ...branch, levelled: createLevelled(branch.without) }));
    this.goals = [...new Set(branches.map(({ goal }) => goal))];
    const actions = namedActions(program, next);
    this.#actionNames = new Set(actions.map(({ name }) => name));
    if (criterion === "actions") for (const action of actions) this.#goalOf(null, action);
    if (criterion === "pairs") for (const second of actions) for (const first of actions) this.#goalOf(first, second);
  }

  get isDone(): boolean {
    return this.found.size === this.goals.length;
  }

  /** Records the goals that a new step covers, alone or paired with an adjacent step. */
  recordStep(edge: Edge): void {
    if (this.#criterion !== "pairs") return this.#record([edge]);
    for (const before of edge.from.before.values()) this.#record([before, edge]);
    for (const after of edge.to.after.values()) this.#record([edge, after]);
  }

  /** Returns all goals that a sequence of steps covers. */
  coveredBy(steps: readonly Edge[]): readonly Goal[] {
    return [...new Set(steps.flatMap((edge, i) => this.#goalsAt(edge, steps[i - 1] ?? null, () => true)))];
  }

  /** Records one step or two consecutive ones, for each goal that they reach by a shorter behaviour than before. */
  #record(steps: readonly Edge[]): void {
    const length = steps[0].from.depth + steps.length;
    const isBetter = (goal: Goal): boolean => length < (this.found.get(goal)?.length ?? Infinity);
    const [last, before = null] = [...steps].reverse();
    for (const goal of this.#goalsAt(last, before, isBetter)) this.found.set(goal, stepsTo(steps));
  }

  /** Returns the wanted goals that a step covers when it follows `before`. */
  #goalsAt(edge: Edge, before: Edge | null, isWanted: (goal: Goal) => boolean): readonly Goal[] {
    if (this.#criterion === "branches")
      return this.#branches.flatMap(({ goal, levelled }) =>
        isWanted(goal) && this.#mayTake(edge, goal) && this.#dependsOnBranch(edge, goal, levelled) ? [goal] : [],
      );
    if (this.#criterion === "pairs" && before === null) return [];
    const goal = this.#goalOf(this.#criterion === "pairs" ? (before?.action ?? null) : null, edge.action);
    return isWanted(goal) ? [goal] : [];
  }

  /** Only an action's own steps can take its branches. Any step may take a branch of an auxiliary operator. */
  #mayTake({ action }: Edge, { name }: Goal): boolean {
    return action.name === name || !this.#actionNames.has(name);
  }

  /** Whether the step disappears when the branch is disabled. */
  #dependsOnBranch({ from, to, action }: Edge, goal: Goal, levelled: Levelled): boolean {
    let remaining = this.#remaining.get(levelled);
    if (remaining?.from !== from) {
      levelled.atLevel(from.depth + 1);
      try {
        remaining = { from, steps: levelled.evaluator.successors(this.#next, from.values) };
      } catch (error) {
        if (!(error instanceof EvaluationError)) throw error;
        this.undecided.add(goal);
        return false;
      }
      this.#remaining.set(levelled, remaining);
    }
    return !remaining.steps.some((step) => step.action.name === action.name && sameState(step.values, to.values));
  }

  /** Returns the goal for the action `second`, or for a pair if `first` is given. It creates a goal that is missing,
   *  since some actions are known only from the label of a step. */
  #goalOf(first: Named | null, second: Named): Goal {
    const key = `${first === null ? "" : keyOf(first)} ${keyOf(second)}`;
    const known = this.#goalsByKey.get(key);
    if (known !== undefined) return known;
    const goal = { name: second.name, after: first?.name ?? null, span: second.span };
    this.#goalsByKey.set(key, goal);
    this.goals.push(goal);
    return goal;
  }
}

type Named = Pick<Edge["action"], "name" | "span">;
