// Decides reachability goals, such as premises and actions, in the unrolling that the checks need anyway. A goal that
// cannot be decided there is given up, and never restarts or ends the search.
import { isStackOverflow } from "../../base/is-stack-overflow.ts";
import {
  IncomparableRecords,
  isUnsupported,
  type Machine,
  OrderMatters,
  predicate,
  sideMachine,
} from "../../../encodings/tla/index.ts";
import type { Check } from "../../core/ir/ir.ts";
import { abandonAfter, type Budget, every, tuning, workwatch } from "../../runtime/index.ts";
import { keyOf } from "../../semantics/actions/index.ts";
import type { GoalProgress, WatchedGoal } from "../../semantics/verdict/report.ts";
import { ReplayRefused } from "../../semantics/verdict/confirm.ts";
import type { Assignment } from "../../solver/term/assignment.ts";
import { FALSE, not, type Term } from "../../solver/term/term-table.ts";
import { areSymmetric } from "../shared/symmetry/exchanges-of.ts";
import { keepsNames } from "../shared/symmetry/integer-names.ts";
import { goal as subject } from "./subject.ts";
import { replayModel, type Unrolling } from "./target-search.ts";

/** A negation of a goal at one depth. */
interface Encoded {
  readonly check: Check;
  readonly violated: Term;
  /** It has no value, or its value may depend on the order of symmetric values. */
  readonly unclear: Term;
}

/**
 * The goals of one bounded search.
 *
 * Preconditions of an exclusion: the goal was excluded at all smaller depths; the unrolling has all behaviours of this
 * length, up to a permutation of symmetric values; and no such permutation changes the goal. As for a check, that is
 * tested statically, and by refuting the doubts of its evaluation. See NOTE(precedence).
 */
export class BoundedGoals {
  /** The results so far. */
  readonly progress = new Map<WatchedGoal, GoalProgress>();
  readonly #unrolling: Unrolling;
  readonly #budget: Budget;
  readonly #worked = workwatch();
  #open: readonly WatchedGoal[];
  /** Evaluates the goals, so that their doubts, omissions and limits do not concern the checks. */
  #machine: Machine;
  /** The work of the finished calls of `decide`, and the reading of `#worked` at which the current one must end. */
  #spent = 0;
  #end = 0;

  constructor(goals: readonly WatchedGoal[], unrolling: Unrolling, budget: Budget) {
    this.#unrolling = unrolling;
    this.#budget = budget;
    const { problem, machine } = unrolling;
    const isSymmetric = areSymmetric(problem, machine.exchanges);
    // one sort inference serves all formulas, since it visits the whole spec
    const formulas = goals.flatMap(({ negations, label }) => (label === undefined ? negations : []));
    const areNamesKept = keepsNames(problem, machine.exchanges, formulas);
    // Next is symmetric, so a permuted behaviour has the same labels
    this.#open = goals.filter(
      ({ negations, label }) => label !== undefined || (areNamesKept && isSymmetric(negations)),
    );
    this.#machine = this.#newMachine();
  }

  /** Tries the open goals on the behaviours of exactly `k` steps. Precondition: the unrolling has them all. */
  async decide(k: number): Promise<void> {
    const { share, min } = tuning.goals.unrolling;
    const start = this.#worked();
    this.#end = start + Math.max(min, share * start) - this.#spent;
    const stillOpen: WatchedGoal[] = [];
    for (const goal of this.#open) {
      const status = this.#isPlain && !this.#isOverBudget ? await this.#decideGoal(goal, k) : "unknown";
      if (status === "unknown")
        this.#machine = this.#newMachine(); // its memos may hide a doubt or an omission
      else this.progress.set(goal, { status, depth: k });
      if (status === "excluded") stillOpen.push(goal);
    }
    this.#open = stillOpen;
    this.#spent += this.#worked() - start;
  }

  /** Records that no behaviour has more than `depth` steps. */
  exhausted(depth: number): void {
    for (const goal of this.#open)
      if (this.progress.get(goal)?.depth === depth) this.progress.set(goal, { status: "excluded", depth: Infinity });
  }

  /** Returns the goals that no behaviour of up to `depth` steps reaches. */
  unreachedWithin(depth: number): readonly WatchedGoal[] {
    return [...this.progress].flatMap(([goal, own]) => (own.status === "excluded" && own.depth >= depth ? [goal] : []));
  }

  async #decideGoal(goal: WatchedGoal, k: number): Promise<GoalProgress["status"] | "unknown"> {
    const { machine, check } = this.#unrolling;
    for (const negation of goal.negations) {
      if (negation.about === (k === 0 ? "step" : "initial state")) continue;
      const encoded =
        goal.label === undefined ? this.#encode(negation, k) : this.#labelled(negation, keyOf(goal.label), k);
      if (encoded === null || !this.#isPlain || this.#isOverBudget) return "unknown";
      const term = machine.m.terms.or(encoded.violated, encoded.unclear);
      if (term !== FALSE && machine.feasible([term], true)) {
        const answer = await check([term], subject, this.#secondsLeft);
        if (answer.kind === "unknown") return "unknown";
        if (answer.kind === "sat")
          return !answer.model.truth(encoded.unclear) && this.#replays(goal, encoded, answer.model)
            ? "reached"
            : "unknown";
      }
      if (goal.label === undefined) this.#machine.doubts.length = 0; // they are refuted
    }
    return "excluded";
  }

  /** Whether the explicit evaluator confirms, within the budget, that the behaviour in a model reaches the goal. */
  #replays({ label }: WatchedGoal, { check, violated }: Encoded, model: Assignment): boolean {
    const target = { claim: { kind: "violated", check }, term: violated } as const;
    try {
      const verdict = abandonAfter(this.#secondsLeft, () => replayModel(this.#unrolling, target, model, null));
      return verdict?.kind === "violated";
    } catch (error) {
      // the formula of an action was not encoded, and may have no value as a predicate
      if (error instanceof ReplayRefused && label !== undefined) return false;
      throw error;
    }
  }

  /** An action needs no evaluation: the step has a condition for each label. */
  #labelled(check: Check, label: string, k: number): Encoded {
    const { machine, steps } = this.#unrolling;
    const own = steps[k].labels.filter(({ value }) => value !== null && keyOf(value) === label);
    return { check, violated: machine.m.terms.any(own.map(({ guard }) => guard)), unclear: FALSE };
  }

  /** Returns null if the check has no exact encoding. */
  #encode(check: Check, k: number): Encoded | null {
    const [machine, { steps }] = [this.#machine, this.#unrolling];
    const [state, next] = check.about === "step" ? [steps[k - 1].state, steps[k].state] : [steps[k].state, null];
    try {
      const { holds, fails } = predicate(machine, check.expr, state, next);
      if (machine.omissions.length > 0) return null;
      const unclear = machine.m.terms.any([fails, ...machine.doubts.map(({ when }) => when)]);
      return { check, violated: not(holds), unclear };
    } catch (error) {
      const needsRestart = error instanceof OrderMatters || error instanceof IncomparableRecords;
      if (needsRestart || isUnsupported(error) || isStackOverflow(error)) return null;
      throw error;
    }
  }

  #newMachine(): Machine {
    const isDue = every();
    let isOverdue = false;
    return sideMachine(this.#unrolling.machine, () => {
      isOverdue ||= isDue() && this.#isOverBudget;
      return isOverdue;
    });
  }

  get #secondsLeft(): number {
    return Math.max(0, this.#end - this.#worked());
  }

  get #isOverBudget(): boolean {
    return this.#secondsLeft === 0 || this.#budget.spent() !== null;
  }

  /** Whether the unrolling is propositional, and has no value that only its own machine can evaluate. */
  get #isPlain(): boolean {
    const { m, limits, strings } = this.#unrolling.machine;
    const hasOwnValues = limits.totals || limits.skolems || limits.numbered || strings?.chosenAt != null;
    return m.terms.integers.variables === 0 && !hasOwnValues;
  }
}
