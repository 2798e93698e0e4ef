import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { keyOf, namedActions } from "../../semantics/problem/named-actions.ts";
import { actionGoals, type Goal as Formula, premisesOf } from "../goals/index.ts";
import { branchesOf } from "./branches.ts";
import { isLimitOfEvaluation } from "./evaluation-limits.ts";
import type { CoverGoal, Goal, WithNext } from "./goal.ts";
import { type Edge, type StateNode, stepsTo } from "./state-graph.ts";
import { branchTest, FormulaTests, type StepTest } from "./step-tests.ts";
import type { Target } from "./steps-through.ts";

type Named = Pick<Edge["action"], "name" | "span">;

/** Holds the coverage goals, and the shortest behaviour that any search has found for each. An action or a pair is
 *  covered by the labels of steps, and any other goal by a `StepTest`. */
export class CoverageTracker {
  readonly goals: Goal[] = [];
  /** The goals that an engine can search for. */
  readonly formulas = new Map<Goal, Formula>();
  /** The branches, for the bounded search. */
  readonly targets = new Map<Goal, Target>();
  /** The shortest known behaviour for each covered goal. */
  readonly found = new Map<Goal, readonly Edge[]>();
  /** The shallowest known step with each outcome. Outcomes are not listed in advance, so none is ever missing. */
  readonly outcomes = new Map<number, Edge>();
  /** The goals that may be reachable although no step has covered them, as when a test cannot be evaluated. */
  readonly undecided = new Set<Goal>();
  readonly #criterion: CoverGoal;
  readonly #goalsByKey = new Map<string, Goal>();
  /** A goal may have several tests. */
  readonly #tests: (readonly [Goal, StepTest])[] = [];
  readonly #formulaTests: FormulaTests;
  /** The actions that label all their steps. */
  readonly #labels: ReadonlySet<string>;

  constructor(problem: WithNext, criterion: CoverGoal, witnesses: readonly Formula[]) {
    this.#criterion = criterion;
    const actions = namedActions(problem.program, problem.next);
    this.#labels = new Set(actions.flatMap(({ name, isPartial }) => (isPartial ? [] : name)));
    this.#formulaTests = new FormulaTests(problem.program, this.#labels);
    if (criterion === "pairs") for (const second of actions) for (const first of actions) this.#goalOf(first, second);
    else
      for (const [i, formula] of actionGoals(problem).entries()) {
        const goal = this.#goalOf(null, formula);
        if (actions[i].isPartial) this.#addFormula(goal, formula);
        else this.formulas.set(goal, formula);
      }
    if (criterion === "branches" || criterion === "all") this.#addBranches(problem);
    for (const formula of [...witnesses, ...(criterion === "all" ? premisesOf(problem) : [])]) {
      const goal = { kind: formula.kind, name: formula.name, after: null, span: formula.span };
      this.goals.push(goal);
      this.#addFormula(goal, formula);
    }
  }

  #addFormula(goal: Goal, formula: Formula): void {
    this.formulas.set(goal, formula);
    this.#tests.push([goal, this.#formulaTests.of(formula)]);
    if (formula.isPartial === true) this.undecided.add(goal);
  }

  #addBranches({ program, next }: WithNext): void {
    const branches = branchesOf(program, next);
    this.goals.push(...new Set(branches.map(({ goal }) => goal)));
    this.goals.sort((a, b) => a.span.start - b.span.start);
    for (const branch of branches) {
      const { goal } = branch;
      this.targets.set(goal, branch.target);
      const test = branchTest(branch, next);
      // Only an action's own steps can take its branches. Any step may take a branch of an auxiliary operator.
      this.#tests.push([
        goal,
        (edge) => (edge.action.name === goal.name || !this.#labels.has(goal.name)) && test(edge),
      ]);
    }
  }

  get missing(): readonly Goal[] {
    return this.goals.filter((goal) => !this.found.has(goal));
  }

  /** A next-state relation without a named action has no goal until its first step is recorded. */
  get isDone(): boolean {
    return this.found.size === this.goals.length && this.goals.length > 0;
  }

  /** A test has at least one step, so it misses a goal that holds only in an initial state without successors. */
  recordInitial(node: StateNode): void {
    for (const [goal, formula] of this.formulas)
      if (this.#passes(goal, () => this.#formulaTests.holds(formula, null, node))) this.undecided.add(goal);
  }

  /** Records the outcomes of a new step, and the goals that it covers, alone or paired with an adjacent step. */
  recordStep(edge: Edge): void {
    for (const outcome of edge.to.observed?.outcomes ?? [])
      if (edge.from.depth < (this.outcomes.get(outcome)?.from.depth ?? Infinity)) this.outcomes.set(outcome, edge);
    this.#record([edge]);
    if (this.#criterion !== "pairs") return;
    for (const before of edge.from.before.values()) this.#record([before, edge]);
    for (const after of edge.to.after.values()) this.#record([edge, after]);
  }

  /** Returns the goals that a behaviour covers, among those that `mayTest` and those for which its steps were found. */
  coveredBy(steps: readonly Edge[], mayTest: (goal: Goal) => boolean): readonly Goal[] {
    const covered = new Set<Goal>();
    const prefixes = [...this.found].filter(([, own]) => own.every((edge, i) => edge === steps[i]));
    for (const [i, edge] of steps.entries()) {
      for (const [goal, own] of prefixes) if (own.length === i + 1) covered.add(goal);
      for (const goal of this.#goalsAt(edge, steps[i - 1] ?? null, (one) => !covered.has(one) && mayTest(one)))
        covered.add(goal);
    }
    return [...covered];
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
    const goals = this.#labelGoals(edge, before).filter(isWanted);
    for (const [goal, test] of this.#tests)
      if (isWanted(goal) && this.#passes(goal, () => test(edge))) goals.push(goal);
    return goals;
  }

  #labelGoals({ action }: Edge, before: Edge | null): readonly Goal[] {
    if (this.#criterion === "pairs") return before === null ? [] : [this.#goalOf(before.action, action)];
    // a disjunct without a name is a branch already
    const isCounted = this.#criterion === "actions" || this.goals.length === 0 || this.#goalsByKey.has(keyOf(action));
    return isCounted ? [this.#goalOf(null, action)] : [];
  }

  /** An error in a witness is the user's, and is thrown. Any other only leaves its goal undecided. */
  #passes(goal: Goal, test: () => boolean): boolean {
    try {
      return test();
    } catch (error) {
      if (!(error instanceof EvaluationError) || (goal.kind === "witness" && !isLimitOfEvaluation(error))) throw error;
      this.undecided.add(goal);
      return false;
    }
  }

  /** Returns the goal for the action `second`, or for a pair if `first` is given. It creates a goal that is missing,
   *  since a disjunct without a name is known only from the label of a step. */
  #goalOf(first: Named | null, second: Named): Goal {
    const key = first === null ? keyOf(second) : `${keyOf(first)} ${keyOf(second)}`;
    const known = this.#goalsByKey.get(key);
    if (known !== undefined) return known;
    const goal: Goal = { kind: "action", name: second.name, after: first?.name ?? null, span: second.span };
    this.#goalsByKey.set(key, goal);
    this.goals.push(goal);
    return goal;
  }
}
