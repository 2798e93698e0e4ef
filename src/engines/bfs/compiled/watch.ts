// NOTE(watch): some warnings depend on whether something ever happens: a premise is true, or a division has a disputed
// value. A second search would take as long as the first, so the circuit also traps where one of them happens. The trapped
// state is expanded as usual, which keeps the counts and the trace, and an evaluator of the watch tests its successors.
// Whatever happens, fails, costs too much or has no encoding is dropped. A complete search has never seen the rest.
import { conditional, literal } from "../../../core/ir/build.ts";
import { mayHaveOther } from "../../../core/ir/effects.ts";
import type { Check, Expr, Problem } from "../../../core/ir/ir.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { type Dispute, failingOnDisputes, placeOf } from "../../../frontend/value-flow/index.ts";
import { abandonAfter, spend, ticks, tuning, workwatch } from "../../../runtime/index.ts";
import { Asymmetry, EvaluationError, type Evaluator, truthOf } from "../../../semantics/evaluator/index.ts";
import { searchedExpressions } from "../../shared/states/aspect.ts";
import type { Sightings } from "../../shared/states/counters.ts";
import type { State } from "../../shared/states/expander.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import { asymmetricConstant } from "../../shared/symmetry/asymmetric-constant.ts";
import type { Watched } from "../explore-options.ts";

type Searched = Problem & { readonly next: Expr };

/** The input of an encoding. */
interface WatchedProblem {
  /** It has the steps and the errors of the search's problem, and also fails at a disputed value. */
  readonly problem: Searched;
  /** Further state predicates, which trap like invariants. */
  readonly watched: readonly Check[];
}

/** The problem that fails at the disputes, its evaluator, and those of its checks that may fail so. */
interface Failing {
  readonly problem: Searched;
  readonly evaluator: Evaluator;
  readonly checks: readonly Check[];
}

const hasEffect = mayHaveOther(["assert", "outside"]);

/** Whether a search evaluates every expression in every reachable state or an image of it, and to the same value as a second
 *  evaluator. */
const mayWatch = ({ problem, swaps }: SearchTools): boolean =>
  problem.view === null && swaps === null && !searchedExpressions(problem).some((e) => hasEffect(problem.program, e));

const isInvariant = ({ role, about }: Check): boolean => role === "required" && about === "state";

/** The premises and disputes that one compiled search has not seen yet. Precondition: it starts from Init. */
export class Watch {
  readonly #tools: SearchTools;
  readonly #given: Searched;
  readonly #worked = workwatch();
  #seconds = 0;
  #premises: readonly Check[] = [];
  #disputes: readonly Dispute[] = [];
  /** The names of the premises that were true in a reachable state. */
  readonly #seen: string[] = [];
  /** Null until it is needed. */
  #failing: Failing | null = null;

  constructor(tools: SearchTools, next: Expr, { premises = [], disputes = [] }: Watched = {}) {
    const { problem, symmetry } = tools;
    this.#tools = tools;
    this.#given = { ...problem, next };
    if (premises.length + disputes.length === 0 || !mayWatch(tools)) return;
    this.#premises = premises.filter(({ expr }) => !hasEffect(problem.program, expr));
    // the atoms of temporal formulas are evaluated without a trap
    this.#disputes = problem.liveness.length === 0 ? disputes : [];
    if (symmetry.length > 0) this.#test(() => this.#dropAsymmetric());
  }

  get #isEmpty(): boolean {
    return this.#premises.length + this.#disputes.length === 0;
  }

  /** Adds the tests to a problem that has the program of the search, and some of its checks. Its invariants stay the same
   *  objects, since the interpreter may have to evaluate them. */
  addTo(given: Searched): WatchedProblem {
    if (this.#disputes.length === 0) return { problem: given, watched: this.#premises };
    const failing = failingOnDisputes(given, this.#disputes);
    const checks = failing.checks.map((check, i) => (isInvariant(check) ? given.checks[i] : check));
    const evaluated = this.#current.checks
      .filter(isInvariant)
      .map((check) => ({ ...check, expr: conditional(check.expr, literal(true), literal(true)) }));
    return { problem: { ...failing, checks }, watched: [...this.#premises, ...evaluated] };
  }

  /** Gives up a predicate of `addTo`. */
  drop(check: Check): void {
    if (this.#premises.includes(check)) this.#premises = this.#premises.filter((other) => other !== check);
    else this.#keepDisputes([]);
  }

  /** Drops what happens in these states, so that no circuit is built only to trap at once. */
  preview(states: Iterable<State>, areReachable: boolean): void {
    const seenBefore = this.#seen.length;
    this.#test(() => {
      for (const state of states) {
        this.#visit(null, state);
        if (this.#disputes.length > 0) this.#visitSuccessors(state);
        if (this.#isEmpty) return;
      }
    });
    if (!areReachable) this.#seen.length = seenBefore;
  }

  /** Tests the steps from a state that the circuit has not expanded. */
  testSteps(state: State): void {
    this.#test(() => this.#visitSuccessors(state));
  }

  /** Tests the assumptions and the initial states, and returns what is decided. Precondition: the search has expanded
   *  all states. */
  finish(): Sightings | undefined {
    this.#test(() => {
      const { problem, evaluator } = this.#current;
      if (this.#disputes.length > 0) evaluator.assumption();
      if (problem.init !== null) evaluator.visitInitial(problem.init, (state) => this.#visit(null, state));
    });
    if (this.#isEmpty && this.#seen.length === 0) return undefined;
    return {
      seenPremises: this.#seen,
      unseenPremises: this.#premises.map(({ name }) => name),
      unseenDisputes: this.#disputes.map(({ expr }) => placeOf(expr.span)),
    };
  }

  #visitSuccessors(state: State): void {
    const { problem, evaluator } = this.#current;
    evaluator.visitSuccessors(problem.next, state, (successor) => this.#visit(state, successor));
  }

  /** It ignores the constraints, and so may evaluate more than the search does. */
  #visit(source: State | null, values: State): void {
    const [{ evaluator, checks }, state] = [this.#current, values.slice()];
    spend(ticks.state);
    for (const negation of this.#premises) {
      const truth = truthOf(evaluator, negation, state, null);
      if (truth === false) this.#seen.push(negation.name);
      if (truth !== true) this.drop(negation);
    }
    for (const { about, expr } of checks)
      if (about === "step" && source !== null) evaluator.step(expr, source, state);
      else if (about === "state" || (about === "initial state" && source === null)) evaluator.state(expr, state);
  }

  /** Runs a test, again without each dispute that it meets. After any other failure, nothing is known. */
  #test(run: () => void): void {
    while (!this.#isEmpty) {
      const { min, share } = tuning.compiled.watch;
      const started = this.#worked();
      const left = min + share * started - this.#seconds;
      const failure = left <= 0 ? undefined : abandonAfter(left, () => failureOf(run));
      this.#seconds += this.#worked() - started;
      if (failure === null) return;
      const place = failure instanceof EvaluationError ? placeOf(failure.diagnostic.span) : null;
      const others = this.#disputes.filter(({ expr }) => placeOf(expr.span) !== place);
      if (others.length < this.#disputes.length) this.#keepDisputes(others);
      else this.#dropAll();
    }
  }

  #dropAsymmetric(): void {
    const { symmetry } = this.#tools;
    const { evaluator } = this.#current;
    const alone = { ...this.#given, init: null, next: null, liveness: [], postcondition: null };
    this.#premises = this.#premises.filter(
      (check) => asymmetricConstant({ ...alone, checks: [check] }, evaluator, symmetry) === null,
    );
  }

  get #current(): Failing {
    if (this.#failing !== null) return this.#failing;
    const [given, disputed] = [this.#given, new Set<unknown>(this.#disputes.map(({ expr }) => expr))];
    const problem = disputed.size === 0 ? given : failingOnDisputes(given, this.#disputes);
    const mayFail = reaches((e) => disputed.has(e));
    const checks = problem.checks.filter((_, i) => mayFail(given.program, given.checks[i].expr));
    // the circuit traps until the search has given a warning, which it never does for the premise of a temporal property
    const warn = (): void => void (this.#premises = []);
    const evaluator = this.#tools.evaluatorFor(problem.program, { warn });
    this.#failing = { problem, evaluator, checks };
    return this.#failing;
  }

  #keepDisputes(disputes: readonly Dispute[]): void {
    this.#disputes = disputes;
    this.#failing = null;
  }

  #dropAll(): void {
    this.#premises = [];
    this.#keepDisputes([]);
  }
}

function failureOf(run: () => void): EvaluationError | Asymmetry | null {
  try {
    run();
    return null;
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof Asymmetry) return error;
    throw error;
  }
}
