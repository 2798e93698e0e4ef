// Guards bounded model checking against a faulty encoding. The explicit evaluator samples random behaviours. The
// unrolling must admit each of them, and none may contradict a verdict of success.
import type { Problem } from "../../core/ir/ir.ts";
import type { Machine, StateSym } from "../../eval/symbolic/index.ts";
import type { Solver } from "../../solver/solver.ts";
import { knowsIntegers } from "../../solver/names.ts";
import type { Trace } from "../../core/trace/trace.ts";
import {
  coveringPaths,
  type Disagreement,
  type Encoding,
  lostPath,
  type Sample,
  sampleBehaviours,
  testClaim,
} from "../../certificate/cross-check/index.ts";
import type { CheckOptions } from "../../eval/verdict/report.ts";
import type { EngineDetails } from "../../eval/verdict/result.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";

/** The cross-check of one bounded search. A random walk is tested against the unrolling when both have the same length,
 *  because later steps would exclude behaviours that end earlier. A disagreement is held back until the search claims
 *  success, because the search may still find a violation, or restart without symmetry breaking. */
export class BoundedCrossCheck {
  readonly #problem: Problem;
  readonly #machine: Machine;
  readonly #solver: Solver;
  readonly #sample: Sample;
  /** The sampled walks that the unrolling is tested against. */
  readonly #paths: readonly Trace[];
  readonly #stutters: boolean | undefined;
  /** The first sampled walk that the unrolling does not admit. */
  #disagreement: Disagreement | null = null;

  constructor(problem: Problem, machine: Machine, solver: Solver, { length, stutters }: CheckOptions) {
    this.#problem = problem;
    this.#machine = machine;
    this.#solver = solver;
    this.#stutters = stutters;
    this.#sample = sampleBehaviours(problem, length);
    this.#paths = coveringPaths(this.#sample.walks);
  }

  /** Call after each depth, before the constraints on the last of `states` are asserted. */
  async unrolled(states: readonly StateSym[]): Promise<void> {
    const machine = this.#machine;
    if (machine.limits.numbered) return; // the states hold placeholders for strings, which no concrete walk has
    const hasIntegers = knowsIntegers(this.#solver.name) || machine.m.terms.integers.variables > 0;
    // The feasibility solver has the same assertions and has most guards encoded already, but it does not support
    // integers.
    const check: Encoding["check"] = async (assumptions, limits) =>
      hasIntegers
        ? this.#solver.check(assumptions, limits)
        : { kind: machine.feasible(assumptions, true) ? "sat" : "unsat" };
    const paths = this.#paths.filter((path) => path.states.length === states.length);
    const symmetryGroups = machine.exchanges.map(({ values }) => values);
    this.#disagreement ??= await lostPath({ machine, groups: symmetryGroups, states, hasIntegers, check }, paths);
  }

  /** Throws `Disagreement` if the search found no error and the sample contradicts it. Returns the counts to report. */
  confirm(verdict: Verdict, untaken: EngineDetails["untaken"]): Record<string, number> {
    if (verdict.kind !== "holds") return {};
    const { temporal, complete, depth } = verdict;
    testClaim(this.#problem, this.#sample, {
      temporal,
      untaken,
      maxSteps: complete ? depth : Infinity,
      stutters: this.#stutters,
      allowsUndefined: this.#machine.freeChoices !== null,
    });
    if (this.#disagreement !== null) throw this.#disagreement;
    return { crossCheckedStates: this.#sample.states };
  }
}
