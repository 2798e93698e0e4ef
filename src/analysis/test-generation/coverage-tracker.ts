import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { type Action, keyOf, labelActions, listActions, wrapperLabels } from "../../semantics/actions/index.ts";
import { actionGoal, type Goal as Formula, premisesOf } from "../goals/index.ts";
import { branchesOf } from "./branches.ts";
import { EdgeNames } from "./edge-names.ts";
import { isLimitOfEvaluation } from "./evaluation-limits.ts";
import type { CoverGoal, Goal, WithNext } from "./goal.ts";
import { type Edge, type StateNode, stepsTo } from "./state-graph.ts";
import { branchTest, FormulaTests, type StepTest } from "./step-tests.ts";
import type { Target } from "./target-steps.ts";

type Named = Pick<Edge["action"], "name" | "span">;

/** Holds the coverage goals, and the shortest behaviour that any search has found for each. An action or a pair is
 *  covered by the innermost actions of steps, and any other goal by a `StepTest`. */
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
  readonly names: EdgeNames;
  readonly #undecided = new Set<Goal>();
  /** The action of each goal for one, and both actions of a pair. */
  readonly #actions = new Map<Goal, readonly Action[]>();
  /** The keys of the actions that label steps. */
  readonly #labelKeys: ReadonlySet<string>;
  /** The labels that only wrap inner actions. Drivers dispatch on them, so they are goals. */
  readonly #wrapperKeys: ReadonlySet<string>;
  /** The goals for the actions under each label, by its key. */
  readonly #goalsByLabel = new Map<string, Goal[]>();
  readonly #criterion: CoverGoal;
  readonly #goalsByKey = new Map<string, Goal>();
  /** A goal may have several tests. */
  readonly #tests: (readonly [Goal, StepTest])[] = [];
  readonly #formulaTests: FormulaTests;
  /** The actions that label all their steps. */
  readonly #labels: ReadonlySet<string>;

  constructor(problem: WithNext, criterion: CoverGoal, witnesses: readonly Formula[]) {
    this.#criterion = criterion;
    this.names = new EdgeNames(problem);
    const labels = labelActions(problem.program, problem.next);
    const partial = new Set(labels.filter(({ isPartial }) => isPartial).map(keyOf));
    this.#labelKeys = new Set(labels.map(keyOf));
    this.#labels = new Set(labels.flatMap(({ name, isPartial }) => (isPartial ? [] : name)));
    this.#formulaTests = new FormulaTests(problem.program, this.#labels);
    const actions = listActions(problem);
    for (const action of actions) {
      if (criterion === "pairs")
        for (const first of actions) this.#actions.set(this.#goalOf(first, action), [first, action]);
      else this.#addAction(action, actionGoal(problem, action), partial.has(action.key) || action.isAlsoHelper);
    }
    this.#wrapperKeys = new Set(wrapperLabels(problem).map(keyOf));
    this.#addWrappers(problem, labels);
    if (criterion === "branches" || criterion === "all") this.#addBranches(problem);
    for (const formula of [...witnesses, ...(criterion === "all" ? premisesOf(problem) : [])]) {
      const goal = { kind: formula.kind, name: formula.name, after: null, span: formula.span };
      this.goals.push(goal);
      this.#addFormula(goal, formula);
    }
  }

  /** `isPartial`: a step that is named after another action may take it too. */
  #addAction(action: Action, formula: Formula, isPartial: boolean): void {
    const goal = this.#goalOf(null, action);
    this.#actions.set(goal, [action]);
    for (const label of action.labels ?? []) this.#goalsByLabel.getOrInsert(label, []).push(goal);
    if (isPartial) this.#addFormula(goal, formula);
    else this.formulas.set(goal, formula);
  }

  #addWrappers(problem: WithNext, labels: readonly Named[]): void {
    for (const label of labels)
      if (this.#criterion === "pairs") for (const first of labels) this.#wrapperGoals(first, label);
      else
        for (const goal of this.#wrapperGoals(null, label))
          this.formulas.set(goal, actionGoal(problem, { ...label, key: keyOf(label) }));
  }

  /** Returns the goal for a label, or for a pair of labels, if there is a wrapper among them. */
  #wrapperGoals(first: Named | null, second: Named): readonly Goal[] {
    if (this.#wrapperKeys.size === 0) return [];
    const keys = (first === null ? [second] : [first, second]).map(keyOf);
    const isGoal = keys.every((key) => this.#labelKeys.has(key)) && keys.some((key) => this.#wrapperKeys.has(key));
    return isGoal ? [this.#goalOf(first, second)] : [];
  }

  #addFormula(goal: Goal, formula: Formula): void {
    this.formulas.set(goal, formula);
    this.#tests.push([goal, this.#formulaTests.of(formula)]);
    if (formula.isPartial === true) this.#undecided.add(goal);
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

  /** The goals that a suite needs in order to satisfy `isRequired`: of the inner actions under a label, the nearest. */
  get essential(): ReadonlySet<Goal> {
    const inner = [...this.found].filter(([goal]) => !this.#isLabel(goal) && this.isRequired(goal, []));
    const lastLabels = (steps: readonly Edge[]): string =>
      String(steps.slice(this.#criterion === "pairs" ? -2 : -1).map(({ action }) => keyOf(action)));
    const nearestFirst = inner.sort(([, a], [, b]) => a.length - b.length);
    const nearest = [...Map.groupBy(nearestFirst, ([, steps]) => lastLabels(steps)).values()].map(([[goal]]) => goal);
    return new Set([...this.goals.filter((goal) => this.#isLabel(goal)), ...nearest]);
  }

  /** Whether a goal has no inner action. */
  #isLabel(goal: Goal): boolean {
    return this.#actions.get(goal)?.every(({ key }) => this.#labelKeys.has(key)) ?? true;
  }

  /** Whether a goal is an action, or a pair that ends in one, which labels no step. */
  isInner(goal: Goal): boolean {
    const action = this.#actions.get(goal)?.at(-1);
    return action !== undefined && !this.#labelKeys.has(action.key);
  }

  /** Whether a goal stands for the unnamed steps of an action that also chooses among others. If there are none, the
   *  action may still be taken, so it is not missing. */
  isChooser(goal: Goal): boolean {
    return this.#actions.get(goal)?.some(({ isChooser }) => isChooser) === true;
  }

  /** Whether a goal may be reachable although no step has covered it, as when a test cannot be evaluated. */
  isUndecided(goal: Goal): boolean {
    const isDoubtful = ({ labels }: Action): boolean =>
      labels === null ||
      labels.some((label) =>
        label === "" ? this.names.doubtfulLabels.size > 0 : this.names.doubtfulLabels.has(label),
      );
    return this.#undecided.has(goal) || (this.#actions.get(goal)?.some(isDoubtful) ?? false);
  }

  /** Whether these tests fail by lacking a goal. An inner action counts only if they do not even take its label. */
  isRequired(goal: Goal, tests: readonly (readonly Edge[])[]): boolean {
    if (this.#isLabel(goal)) return true;
    const actions = this.#actions.get(goal) ?? [];
    const [firsts, seconds] = actions.map(({ labels }) => (labels ?? []).filter((key) => this.#labelKeys.has(key)));
    const wanted = firsts.flatMap((first) => seconds?.map((second) => [first, second]) ?? [[first]]);
    const isAt = (keys: readonly string[], steps: readonly Edge[], start: number): boolean =>
      keys.every((key, i) => start + i < steps.length && keyOf(steps[start + i].action) === key);
    return wanted.some((keys) => !tests.some((steps) => steps.some((_, start) => isAt(keys, steps, start))));
  }

  /** A test has at least one step, so it misses a goal that holds only in an initial state without successors. */
  recordInitial(node: StateNode): void {
    for (const [goal, formula] of this.formulas)
      if (this.#passes(goal, () => this.#formulaTests.holds(formula, null, node))) this.#undecided.add(goal);
  }

  /** Records the outcomes of a new step, and the goals that it covers, alone or paired with an adjacent step. */
  recordStep(edge: Edge): void {
    for (const outcome of edge.to.observed?.outcomes ?? [])
      if (edge.from.depth < (this.outcomes.get(outcome)?.from.depth ?? Infinity)) this.outcomes.set(outcome, edge);
    if (this.#criterion === "pairs") for (const variant of this.names.variantsOf(edge)) this.#recordPairs(variant);
    else if (!this.#needsName(edge, this.#isBetterBy([edge]))) this.#record([edge]);
    else for (const variant of this.names.variantsOf(edge)) this.#record([variant]);
  }

  #recordPairs(edge: Edge): void {
    const { from, to } = edge;
    for (const { name } of [edge.action, this.names.actionOf(edge)]) {
      if (!from.after.has(name)) from.after.set(name, edge);
      if (!to.before.has(name)) to.before.set(name, edge);
    }
    this.#record([edge]);
    for (const before of from.before.values()) this.#record([before, edge]);
    for (const after of to.after.values()) this.#record([edge, after]);
  }

  /** Naming a step is costly, and pays only if an action under its label is wanted. */
  #needsName({ action }: Edge, isWanted: (goal: Goal) => boolean): boolean {
    return this.#goalsByLabel.get(keyOf(action))?.some(isWanted) ?? true;
  }

  /** Returns a test for the goals that these steps would reach by a shorter behaviour than before. */
  #isBetterBy(steps: readonly Edge[]): (goal: Goal) => boolean {
    const length = steps[0].from.depth + steps.length;
    return (goal) => length < (this.found.get(goal)?.length ?? Infinity);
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
    const [last, before = null] = [...steps].reverse();
    for (const goal of this.#goalsAt(last, before, this.#isBetterBy(steps))) this.found.set(goal, stepsTo(steps));
  }

  /** Returns the wanted goals that a step covers when it follows `before`. */
  #goalsAt(edge: Edge, before: Edge | null, isWanted: (goal: Goal) => boolean): readonly Goal[] {
    const first = this.#criterion === "pairs" ? before?.action : null;
    const wrappers = first === undefined ? [] : this.#wrapperGoals(first, edge.action);
    const goals = [...this.#actionGoals(edge, before, isWanted), ...wrappers].filter(isWanted);
    for (const [goal, test] of this.#tests)
      if (isWanted(goal) && this.#passes(goal, () => test(edge))) goals.push(goal);
    return goals;
  }

  #actionGoals(edge: Edge, before: Edge | null, isWanted: (goal: Goal) => boolean): readonly Goal[] {
    const { names } = this;
    if (this.#criterion === "pairs")
      return before === null ? [] : [this.#goalOf(names.actionOf(before), names.actionOf(edge))];
    if (!this.#needsName(edge, isWanted)) return [];
    const action = names.actionOf(edge);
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
      this.#undecided.add(goal);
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
