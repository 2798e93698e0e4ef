// Guards bounded model checking against a faulty encoding. The explicit evaluator samples random behaviours. The
// unrolling must admit each of them with the real values of its predicates, and none may contradict a verdict of success.
import {
  coveringPaths,
  type Disagreement,
  type Encoding,
  lostPath,
  type Observation,
  Probe,
  sampleWith,
  testClaim,
  Walker,
} from "../shared/cross-check/index.ts";
import type { Walk } from "../shared/cross-check/probe-walk.ts";
import { checksOf, withoutNamed } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { typeSuffix } from "../../core/value/type-suffix.ts";
import { withTotals } from "../../semantics/evaluator/runtime/totals.ts";
import type { EncodedPredicate, Machine, StateSym } from "../../../encodings/tla/index.ts";
import type { CheckOptions, WatchedGoal } from "../../semantics/verdict/report.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { tuning } from "../../runtime/index.ts";
import { knowsIntegers } from "../../solver/names.ts";
import type { Solver } from "../../solver/solver.ts";
import { not, type Term, TRUE } from "../../solver/term/term-table.ts";
import { behaviourOf, uncoveredGoals } from "./supply-behaviours.ts";
import type { Unrolling } from "./target-search.ts";

/** States in the walks that continue one behaviour that the solver has supplied. */
const suppliedStates = 24;

/** The cross-check of one bounded search. A random walk is tested against the unrolling when both have the same length,
 *  because later steps would exclude behaviours that end earlier. A disagreement is held back until the search claims
 *  success, because the search may still find a violation, or restart without symmetry breaking. */
export class BoundedCrossCheck {
  readonly #problem: Problem;
  readonly #machine: Machine;
  readonly #solver: Solver;
  readonly #options: CheckOptions;
  /** The encoded temporal atoms, constraints and other predicates. The required checks are not among them: their
   *  formulas are asserted once they are proved, so admitting a walk tests them. */
  readonly #predicates: EncodedPredicate[] = [];
  readonly #probe: Probe;
  readonly #walker: Walker;
  readonly #walks: Walk[] = [];
  /** The walks that the unrolling is tested against. */
  readonly #paths: Trace[] = [];
  /** Evaluates predicates and replays the solver's behaviours, on a budget of its own. */
  #observer: Probe | undefined;
  /** Whether random choices have found no initial state. */
  #isInitNarrow = false;
  #queriesLeft: number = tuning.crossCheck.suppliedQueries;
  #admittedStates = 0;
  #observations = 0;
  /** The first sampled walk that the unrolling does not admit. */
  #disagreement: Disagreement | null = null;

  /** Precondition: `machine.strings` is final. */
  constructor(problem: Problem, machine: Machine, solver: Solver, options: CheckOptions) {
    this.#problem = problem;
    this.#machine = machine;
    this.#solver = solver;
    this.#options = options;
    const required = new Set(checksOf(problem, "required").map(({ expr }) => expr));
    machine.onPredicate = (encoded) => {
      if (!required.has(encoded.expr)) this.#predicates.push(encoded);
    };
    this.#probe = new Probe(problem);
    const { strings } = machine;
    if (strings !== null) this.#probe.sampler.strings = (suffix) => stringsToDraw(strings.mentioned(), suffix);
    this.#walker = new Walker(problem, this.#probe);
    this.#add(() => this.#walker.walks(options.length));
    this.#isInitNarrow = this.#walks.every(({ states }) => states.length === 0);
  }

  /** Call when a step is asserted, before anything is encoded in its state, since that may wrongly remove the state.
   *  Where walks cover an encoding poorly, the solver supplies behaviours that they have missed. */
  async reached(unrolling: Unrolling): Promise<void> {
    const { machine, steps } = unrolling;
    const { totals, skolems, numbered } = machine.limits;
    if (!(this.#isInitNarrow || totals || skolems || numbered || machine.strings?.chosenAt != null)) return;
    const goals = (): readonly Term[] =>
      this.#walks.length === 0 ? [TRUE] : uncoveredGoals(machine, steps[steps.length - 1], this.#walks);
    const tried = new Set<Term>();
    // each depth leaves some queries to the later ones
    for (let left = Math.ceil(this.#queriesLeft / 3); left > 0; left--) {
      const goal = goals().find((t) => !tried.has(t));
      if (goal === undefined) return;
      tried.add(goal);
      this.#queriesLeft--;
      await this.#supply(unrolling, goal);
    }
  }

  /** Adds walks that begin with a behaviour in which `goal` holds, if the solver finds one. */
  async #supply(unrolling: Unrolling, goal: Term): Promise<void> {
    const { budget, length } = this.#options;
    const { suppliedSeconds, states } = tuning.crossCheck;
    const answer = await this.#solver.check([goal], { budget, workSeconds: suppliedSeconds });
    if (answer.kind !== "sat") return;
    this.#add(() => {
      const prefix = behaviourOf(unrolling, answer.model, this.#observerProbe);
      const wanted = this.#walks.length === 0 ? states : suppliedStates;
      return prefix === null ? [] : this.#walker.walks(length, [prefix], wanted);
    });
  }

  #add(walk: () => readonly Walk[]): void {
    this.#explicitly(() => {
      const walks = walk();
      this.#paths.push(...coveringPaths(walks).slice(0, this.#walks.length === 0 ? undefined : 2));
      this.#walks.push(...walks);
    });
  }

  /** Call after each depth, before the constraints on the last of `states` are asserted. */
  async unrolled(states: readonly StateSym[]): Promise<void> {
    if (this.#disagreement !== null) return;
    const machine = this.#machine;
    const hasIntegers = knowsIntegers(this.#solver.name) || machine.m.terms.integers.variables > 0;
    // The feasibility solver has the same assertions and has most guards encoded already, but it does not support
    // integers.
    const check: Encoding["check"] = async (assumptions, limits) => {
      if (hasIntegers) return this.#solver.check(assumptions, limits);
      if (!machine.feasible(assumptions, true)) return { kind: "unsat" };
      const truth = machine.example(assumptions);
      return truth === null ? { kind: "unknown" } : { kind: "sat", model: { truth } };
    };
    const groups = machine.exchanges.map(({ values }) => values);
    const observe: Encoding["observe"] = (path) => this.#explicitly(() => this.#observe(states, path));
    const paths = this.#paths.filter((path) => path.states.length === states.length);
    const admitted = await lostPath({ machine, groups, states, hasIntegers, check, observe }, paths);
    this.#admittedStates += admitted.states;
    this.#observations += admitted.observations;
    this.#disagreement = admitted.disagreement;
  }

  /** Returns the real values of the encoded predicates along a path. */
  #observe(states: readonly StateSym[], path: Trace): readonly Observation[] {
    const { terms } = this.#machine.m;
    return this.#predicates.flatMap(({ expr, state, next, holds, failures }) => {
      const [from, to] = [states.indexOf(state), states.indexOf(next ?? state)];
      if (from < 0 || to < 0) return [];
      const predicate = { name: "a predicate", expr, span: expr.span };
      const after = next && path.states[to].values;
      const truth = this.#observerProbe.truth(predicate, from + 1, path.states[from].values, after);
      if (typeof truth !== "boolean") return [];
      const term = terms.any([truth ? holds : not(holds), ...failures.map(({ guard }) => guard)]);
      const [real, encoded] = truth ? ["TRUE", "FALSE"] : ["FALSE", "TRUE"];
      return [
        {
          term,
          fault: `a temporal atom or other predicate is ${real} in state ${from + 1}, but is encoded as ${encoded}`,
        },
      ];
    });
  }

  get #observerProbe(): Probe {
    this.#observer ??= new Probe(this.#problem, tuning.crossCheck.ticksAtOnce, tuning.crossCheck.ticks, {
      isRandom: false,
    });
    return this.#observer;
  }

  /** Runs the explicit evaluator, on states that may hold what those of the encoding may. */
  #explicitly<T>(run: () => T): T {
    return this.#machine.limits.totals ? withTotals(run) : run();
  }

  /** Throws `Disagreement` if the search found no error and the sample contradicts it. Returns the counts to report:
   *  the states in which the checks were evaluated, those found in the encoding, those of the longest walk, and the
   *  compared predicates. The verdict is not about the `violated` checks. `unreached` are the goals that the search
   *  has excluded at every depth. */
  confirm(verdict: Verdict, violated: readonly string[], unreached: readonly WatchedGoal[]): Record<string, number> {
    if (verdict.kind !== "holds") return {};
    const { temporal, complete, depth } = verdict;
    const crossCheckedStates = this.#explicitly(() =>
      testClaim(withoutNamed(this.#problem, violated), sampleWith(this.#walks), {
        temporal,
        maxSteps: complete ? depth : Infinity,
        stutters: this.#options.stutters,
        allowsUndefined: this.#machine.freeChoices !== null,
      }),
    );
    if (this.#disagreement !== null) throw this.#disagreement;
    if (unreached.length > 0) this.#testUnreached(unreached);
    const longestSample = Math.max(0, ...this.#walks.map(({ states }) => states.length));
    return {
      longestSample,
      crossCheckedStates,
      admittedStates: this.#admittedStates,
      comparedPredicates: this.#observations,
    };
  }

  /** Throws `Disagreement` if a walk reaches one of these goals. */
  #testUnreached(goals: readonly WatchedGoal[]): void {
    const checks = goals.flatMap(({ negations, label }) => (label === undefined ? negations : []));
    const untaken = goals.flatMap(({ label }) => (label === undefined ? [] : [{ ...label, steps: null }]));
    testClaim({ ...this.#problem, checks, checkDeadlock: false }, sampleWith(this.#walks), { untaken });
  }
}

/** Returns the candidates for a draw from STRING: half are the spec's strings, and half are a few new ones. With a
 *  `suffix`, all are of that uninterpreted type, since no value of `Gen` has two types. */
function stringsToDraw(mentioned: ReadonlySet<string>, suffix: string | undefined): readonly string[] {
  const own = [...mentioned].filter((text) => suffix === undefined || typeSuffix(text) === suffix);
  const others = Array.from({ length: Math.max(4, own.length) }, (_, i) => `string ${(i % 4) + 1}${suffix ?? ""}`);
  return [...own, ...others];
}
