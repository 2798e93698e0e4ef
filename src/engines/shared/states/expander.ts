// The successor function that all explicit searches share. A label is the index of an action in `Evaluator.labels`.
// `facts.level` is the value of `TLCGet("level")`, which is set before each evaluation as TLC would have it.
import { spend, ticks } from "../../../runtime/index.ts";
import { EvaluationError, isAbandoned, Judge, type Tell } from "../../../semantics/evaluator/index.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Check, Expr } from "../../../core/ir/ir.ts";
import type { Value } from "../../../core/value/value.ts";
import { isAboutInfinity } from "../../../semantics/verdict/limit-verdict.ts";
import { asksForBehaviour } from "./facts.ts";
import type { Counts } from "./counters.ts";
import type { Claim } from "./finding.ts";
import type { InitialStates, VisitInitial } from "./initial-states.ts";
import type { SearchTools } from "./search-tools.ts";
import { countsOf, emptyTally, type Tally } from "./tally.ts";

export type State = readonly Value[];

/** The callbacks through which a search receives states. The arrays are reused, so copy a state to keep it. */
export interface Visitor {
  /** Called with a state within the constraints. Returns true if it is new, and so must be checked. */
  enter(state: State): boolean;
  /** Called with a new state that has passed its checks. */
  keep(state: State, label: number): void;
  /** Called with a state outside the constraints, each time it is found. */
  leaveOut?(state: State): void;
  /**
   * If present, it is called with each violated invariant or action property and the state, and the search continues.
   */
  readonly onViolation?: (check: number, state: State) => void;
  /** If present, it decides whether a violated check is dropped, so that the search continues with the others. */
  readonly dropsCheck?: (check: number) => boolean;
  /**
   * If present, it decides whether to drop a state in which a check is false or undefined, and continue with the
   * others.
   */
  readonly drops?: (state: State, check: Check, error: EvaluationError | null) => boolean;
  /** Returns the path from an initial state to the state being expanded. */
  way(): readonly State[];
}

/** Thrown through the evaluator to end a search with an error. */
class ErrorFound {
  readonly claim: Claim;
  readonly failed: Parameters<Tell> | undefined;
  constructor(claim: Claim, failed?: Parameters<Tell>) {
    this.claim = claim;
    this.failed = failed;
  }
}

/**
 * Generates initial states and successors for all explicit searches, and checks them in TLC's order.
 *
 * For an initial state, CONSTRAINT decides whether it is kept; if it is new or not kept, the invariants and initial
 * properties are checked. For a successor, CONSTRAINT and ACTION_CONSTRAINT decide whether it is kept; if it is new or
 * not kept, the invariants are checked. Action properties are checked on every step.
 */
export class Expander {
  /** A search may replace it between two states, to count some of them separately. */
  tally: Tally;
  readonly #tools: SearchTools;
  readonly #visitor: Visitor;
  readonly #thread: number;
  readonly #poll: () => void;
  readonly #judge: Judge;
  #invariants: readonly Expr[];
  /** Whether there are neither constraints nor _POSSIBLE checks. */
  readonly #isUnconstrained: boolean;
  readonly #needsBehaviour: boolean;
  readonly #possible: readonly Check[];
  /** The level of the state that is being expanded, and that state. */
  #level = 0;
  #state: State = [];
  /** The state being checked; recorded only if the spec reads the behaviour so far. */
  #checked: State = [];

  /** `poll` is called periodically during the enumeration of states, and may throw to end it. */
  constructor(tools: SearchTools, visitor: Visitor, poll: () => void, thread = 0) {
    const { problem, evaluator } = tools;
    this.#tools = tools;
    this.#visitor = visitor;
    this.#thread = thread;
    this.#poll = poll;
    this.#judge = new Judge(problem, evaluator);
    this.#invariants = this.#judge.invariants.map((check) => check.expr);
    this.#possible = checksOf(problem, "possible");
    this.tally = emptyTally(this.#possible.length);
    this.#isUnconstrained = checksOf(problem, "restriction").length === 0 && this.#possible.length === 0;
    this.#needsBehaviour = asksForBehaviour(problem);
  }

  get generated(): number {
    return this.tally.generated;
  }

  get counts(): Counts {
    const actions = this.#tools.evaluator.labels.map(({ name, defined }) => ({ name, span: defined }));
    return countsOf(this.tally, actions);
  }

  /** Stops evaluating the invariants and properties of this name. */
  dropCheck(name: string): void {
    this.#judge.drop(name);
    this.#invariants = this.#judge.invariants.map((check) => check.expr);
  }

  /** Generates the initial states. Returns the first error in one of them or in Init, or null. */
  start(states?: InitialStates): Claim | null {
    const { problem, evaluator } = this.#tools;
    const { init } = problem;
    if (init === null) return null;
    const visit = this.#dropping(this.#initial);
    return this.#search(0, () => (states === undefined ? evaluator.visitInitial(init, visit) : states(visit)));
  }

  /** Generates the successors of a state. Returns the first error in a successor, in a step or in Next, or null. */
  expand(state: State, level: number): Claim | null {
    spend(ticks.state + state.length * ticks.variable);
    const { problem, evaluator } = this.#tools;
    const { next } = problem;
    if (next === null) return null;
    this.#state = state;
    const { between } = evaluator;
    const before = this.tally.generated;
    const distinct = this.tally.distinct;
    const error = this.#search(level, () => evaluator.visitSuccessors(next, state, this.#dropping(this.#successor)));
    return this.#finishExpansion(error, before, distinct, evaluator.between - between);
  }

  /** Finishes the expansion of a state: updates the statistics and detects a deadlock. The counts are from before the
   *  expansion. */
  #finishExpansion(error: Claim | null, generated: number, distinct: number, between: number): Claim | null {
    const { problem } = this.#tools;
    const hasNoSuccessor = this.tally.generated === generated;
    this.#countBetween(between);
    if (error !== null) return error;
    const degree = this.tally.distinct - distinct;
    this.tally.degrees[degree] = (this.tally.degrees[degree] ?? 0) + 1;
    return problem.checkDeadlock && hasNoSuccessor ? { kind: "deadlock" } : null;
  }

  /** Runs an enumeration of states, and returns the error that ended it, if any. */
  #search(level: number, search: () => void): Claim | null {
    const { facts } = this.#tools;
    this.#level = level;
    facts.level = level;
    if (this.#needsBehaviour) facts.behaviour = this.#behaviour;
    try {
      search();
      if (level === 0) facts.initial = facts.shared.generated;
      return null;
    } catch (thrown) {
      if (thrown instanceof ErrorFound) return thrown.claim;
      if (!(thrown instanceof EvaluationError)) throw thrown;
      if (isAbandoned(thrown.diagnostic)) return { kind: "abandoned", diagnostic: thrown.diagnostic, isInCheck: false };
      // TLC counts an incompletely assigned state as generated
      if (thrown.diagnostic.code === "E520") this.tally.generated++;
      return { kind: "evaluation-error", check: null, ...limitMark(thrown) };
    }
  }

  /** Wraps a callback so that the visitor may drop a state whose check fails, instead of ending the search. */
  #dropping(visit: (state: State, label: number) => void): typeof visit {
    const { drops } = this.#visitor;
    if (drops === undefined) return visit;
    return (state, label) => {
      try {
        visit(state, label);
      } catch (thrown) {
        if (!(thrown instanceof ErrorFound && thrown.failed !== undefined && drops(state, ...thrown.failed)))
          throw thrown;
        this.#tools.facts.level = this.#level;
      }
    };
  }

  /** Receives each initial state from the evaluator. */
  readonly #initial: VisitInitial = (state, label, isChecked = false) => {
    const { facts } = this.#tools;
    this.#count(state, label);
    facts.level = 1;
    const isKept = this.#judge.allowsState(state, this.#fail);
    if (isKept) this.#countPossible("state", state, null);
    else this.#leaveOut(state);
    const isNew = isKept && this.#enter(state, label);
    if (isNew || !isKept) {
      if (!isChecked) this.#checkState(state);
      this.#judge.initialState(state, this.#fail);
    }
    if (isNew) this.#visitor.keep(state, label);
    facts.level = 0;
  };

  /** Receives each successor from the evaluator. */
  readonly #successor = (state: State, label: number): void => {
    const { facts } = this.#tools;
    this.#count(state, label);
    facts.level = this.#level + 1;
    const isKept = this.#isUnconstrained || this.#isKept(state);
    if (!isKept) this.#leaveOut(state);
    const isNew = isKept && this.#enter(state, label);
    if (isNew || !isKept) this.#checkInvariants(state);
    facts.level = this.#level; // a step has the level of its source state
    try {
      this.#judge.step(this.#state, state, this.#fail);
    } catch (thrown) {
      this.#continueAfter(thrown, state);
    }
    if (isNew) this.#visitor.keep(state, label);
  };

  #leaveOut(state: State): void {
    this.tally.cut = true;
    this.#visitor.leaveOut?.(state);
  }

  /**
   * Whether the state and the step satisfy the constraints; if so, they are counted for _POSSIBLE. This also runs for a
   * known fingerprint: under a VIEW it may be another state, and a constraint may have effects.
   */
  #isKept(state: State): boolean {
    const { facts } = this.#tools;
    if (!this.#judge.allowsState(state, this.#fail)) return false;
    this.#countPossible("state", state, null);
    facts.level = this.#level;
    const isKept = this.#judge.allowsStep(this.#state, state, this.#fail);
    if (isKept) this.#countPossible("step", this.#state, state);
    facts.level = this.#level + 1;
    return isKept;
  }

  #countPossible(about: "state" | "step", state: State, next: State | null): void {
    const counts = this.tally.possible;
    for (let i = 0; i < counts.length; i++) {
      const check = this.#possible[i];
      if (check.about === about)
        counts[i] = (counts[i] ?? 0) + (this.#judge.holds(check, state, next, this.#fail) ? 1 : 0);
    }
  }

  #count(state: State, label: number): void {
    spend(ticks.state + state.length * ticks.variable);
    if (this.#needsBehaviour) this.#checked = state.slice();
    this.tally.generated++;
    if ((this.tally.generated & 1023) === 0) this.#poll();
    this.tally.taken[label] = (this.tally.taken[label] ?? 0) + 1;
    this.#tools.facts.shared.countGenerated(this.#thread);
  }

  /** TLC counts the states between two actions of a composition as generated too. */
  #countBetween(count: number): void {
    this.tally.generated += count;
    for (let i = 0; i < count; i++) this.#tools.facts.shared.countGenerated(this.#thread);
  }

  #enter(state: State, label: number): boolean {
    try {
      if (!this.#visitor.enter(state)) return false;
    } catch (error) {
      throw asViewError(error);
    }
    this.#countNew(label);
    return true;
  }

  #countNew(label: number): void {
    this.tally.distinct++;
    this.tally.found[label] = (this.tally.found[label] ?? 0) + 1;
  }

  #checkInvariants(state: State): void {
    if (this.#invariants.length === 0) return;
    // the fast path evaluates a violating state twice, which repeats effects such as TLCSet
    if (this.#visitor.onViolation !== undefined) return this.#checkState(state);
    try {
      if (this.#tools.evaluator.firstFalse(this.#invariants, state) < 0) return;
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      endIfAbandoned(error);
    }
    this.#tools.muted(() => this.#checkState(state)); // a second evaluation, which must not print or write again
  }

  #checkState(state: State): void {
    try {
      this.#judge.state(state, this.#fail);
    } catch (thrown) {
      this.#continueAfter(thrown, state);
    }
  }

  /**
   * Rethrows everything but a violation that the visitor accepts. As in TLC, the later checks of its kind are skipped.
   */
  #continueAfter(thrown: unknown, state: State): void {
    if (!(thrown instanceof ErrorFound) || thrown.claim.kind !== "violated") throw thrown;
    if (this.#visitor.onViolation === undefined) throw thrown;
    this.#visitor.onViolation(thrown.claim.check, state);
    this.tally.violations++;
  }

  /** Ends the search with the first check that is not true, unless the visitor drops that check. */
  readonly #fail: Tell = (check, error) => {
    if (error !== null) endIfAbandoned(error);
    const index = this.#tools.problem.checks.indexOf(check);
    if (error === null && this.#visitor.dropsCheck?.(index) === true) return this.dropCheck(check.name);
    const kind = error === null ? "violated" : "evaluation-error";
    throw new ErrorFound({ kind, check: index, ...(error && limitMark(error)) }, [check, error]);
  };

  /** Returns the path to the state being expanded, plus the successor while that is being checked. */
  readonly #behaviour = (): readonly State[] => {
    const way = this.#visitor.way();
    return this.#tools.facts.level > this.#level ? [...way, this.#checked] : way;
  };
}

const limitMark = ({ diagnostic }: EvaluationError): { readonly isLimit?: true } =>
  diagnostic.limit === true || isAboutInfinity(diagnostic) ? { isLimit: true } : {};

function endIfAbandoned({ diagnostic }: EvaluationError): void {
  if (isAbandoned(diagnostic)) throw new ErrorFound({ kind: "abandoned", diagnostic, isInCheck: true });
}

/** Converts an error from a visitor: an evaluation error there can only come from the VIEW. */
function asViewError(error: unknown): unknown {
  return error instanceof EvaluationError ? new ErrorFound({ kind: "view" }) : error;
}
