// Cross-checks the encoding of an induction. Random inputs give its formulas a value and select concrete states, on
// which the explicit evaluator must give the same results for the predicates, the steps, the errors and deadlock.
import { remember } from "../../../base/remember.ts";
import type { Expr, NamedExpr, Problem } from "../../../core/ir/ir.ts";
import type { TraceState } from "../../../core/trace/trace.ts";
import { sameState } from "../../../core/value/state-map.ts";
import { EvaluationError } from "../../../semantics/evaluator/index.ts";
import {
  decodeState,
  type EncodedPredicate,
  type FailureKind,
  isUnsupported,
  type Machine,
  type Step,
  stepFails,
  type Sym,
} from "../../../../encodings/tla/index.ts";
import { hullSize } from "../../../../encodings/tla/operators/intervals.ts";
import { abandonAfter, ticksPerSecond, tuning } from "../../../runtime/index.ts";
import type { Evaluator } from "../../../solver/term/evaluate.ts";
import { not, type Term, TRUE } from "../../../solver/term/term-table.ts";
import { Disagreement } from "./disagreement.ts";
import { Matcher } from "./matcher.ts";
import { PartialEvaluator } from "./partial-evaluator.ts";
import type { Probe } from "./probe.ts";
import { RandomInputs, type Requirements, requirementsIn } from "./random-inputs.ts";

/** Random states in which the formulas of one part of an induction are evaluated: few for a small proof, since
 *  cold code costs about a millisecond for each, and one more for so many terms. */
const randomStates = 12;
const termsPerState = 1000;

/**
 * The formulas that a part of an induction gave to its solver.
 *
 * Precondition: the machine has pruned nothing with a solver, and has left no elements out of large sets (`omissions`). The
 * formulas are then exact in every state of the candidate's types, whether the candidate holds there or not.
 */
export interface Formulas {
  readonly machine: Machine;
  /** The first picks any state of the candidate's types; the others are steps of Next. */
  readonly steps: readonly Step[];
  readonly predicates: readonly EncodedPredicate[];
  /** The conjuncts that are assumed in the first state. */
  readonly hypothesis: readonly NamedExpr[];
  /** Names for the other predicates. */
  readonly named: readonly NamedExpr[];
  /** Whether `Step.enabled` was used, to exclude deadlock. */
  readonly usesEnabled: boolean;
}

/** The outcome of `testFormulas`. */
export interface Tested {
  /** The random states that were compared, successors not counted. */
  readonly states: number;
  readonly disagreement: Disagreement | null;
}

/** Evaluates the formulas under random inputs, without a solver, and compares them with the explicit evaluator on the
 *  decoded states, most of which are unreachable. The work is counted, and grows with the size of the formulas. */
export function testFormulas(problem: Problem, formulas: Formulas, probe: Probe): Tested {
  const { next } = problem;
  const { machine, steps } = formulas;
  let states = 0;
  if (next === null || !steps.every(({ state }) => state.every(decodability(machine))))
    return { states, disagreement: null };
  const { formulaTicks, ticksPerTerm } = tuning.crossCheck;
  const wanted = randomStates + Math.floor(machine.m.terms.size / termsPerState);
  try {
    abandonAfter((formulaTicks + ticksPerTerm * machine.m.terms.size) / ticksPerSecond, () => {
      const comparison = new Comparison(formulas, next, probe);
      for (let round = 0; round < 4 * wanted && states < wanted; round++) if (comparison.run(round)) states++;
    });
  } catch (error) {
    if (error instanceof Disagreement) return { states, disagreement: error };
    // a vector of bits that no branch selects may be outside its range, and so be a divisor of zero
    if (!isUnsupported(error) && !(error instanceof RangeError)) throw error;
  }
  return { states, disagreement: null };
}

/** Failures that the explicit evaluator must meet too. The others may be limits, or over-approximate TLC's order of
 *  comparing values of different kinds. */
const definiteFailures: ReadonlySet<FailureKind> = new Set([
  "apply",
  "field",
  "head",
  "tail",
  "subseq",
  "choose",
  "case",
  "divide",
  "assert",
]);

/** Compares the formulas with the explicit evaluator, on one random path in each round. */
class Comparison {
  readonly #formulas: Formulas;
  readonly #action: Expr;
  /**
   * A copy of the action, for evaluating it as a predicate. The probe gives up on an expression that was once too
   * costly, and that must not end the search for successors.
   */
  readonly #next: NamedExpr;
  readonly #probe: Probe;
  readonly #requirements: Requirements;
  readonly #matcher: Matcher;
  /** For each step, the condition under which its evaluation fails. */
  readonly #fails: readonly Term[];
  readonly #names: ReadonlyMap<Expr, NamedExpr>;
  /** The decoded states of the current round. */
  #states: TraceState[] = [];

  constructor(formulas: Formulas, next: Expr, probe: Probe) {
    const { machine, steps, named, hypothesis } = formulas;
    this.#formulas = formulas;
    this.#next = { name: "Next", expr: { ...next }, span: next.span };
    this.#action = next;
    this.#probe = probe;
    this.#requirements = requirementsIn(
      machine.m.terms,
      steps.flatMap((s) => s.inputs),
    );
    this.#matcher = new Matcher(machine.m, []);
    this.#fails = steps.map((step) => stepFails(machine, step));
    this.#names = new Map([...named, ...hypothesis].map((p) => [p.expr, p]));
  }

  /** Compares one random path. Returns false if the inputs select no state. */
  run(round: number): boolean {
    const { machine, steps } = this.#formulas;
    const { sampler } = this.#probe;
    const inputs = new RandomInputs(machine.m.terms, this.#requirements, sampler);
    const [outcome] = sampler.shuffled(steps.at(1)?.selectors ?? []);
    // rounds take turns: a free state, one that enables a random action, and one that decides a random predicate
    if (round % 3 === 1) inputs.steer(outcome?.guard ?? steps.at(1)?.taken ?? TRUE);
    if (round % 3 === 2) inputs.steer(this.#randomGoal());
    this.#states = [];
    for (const i of steps.keys()) {
      const state = this.#take(inputs, i, i === 1 ? outcome?.value : undefined);
      if (i > 0) this.#compareStep(inputs.model, i, state);
      if (state === null) break;
      this.#states.push(state);
      this.#comparePredicates(inputs.model, i);
    }
    return this.#states.length > 0;
  }

  /** Returns a random state predicate of the first state, or its negation. */
  #randomGoal(): Term {
    const { predicates, steps } = this.#formulas;
    const { sampler } = this.#probe;
    const [predicate] = sampler.shuffled(predicates.filter((p) => p.state === steps[0].state && p.next === null));
    return predicate === undefined ? TRUE : sampler.below(2) === 0 ? predicate.holds : not(predicate.holds);
  }

  /** Returns the state after a step, by the `preferred` outcome if it is enabled; null if it is not taken, or fails. */
  #take(inputs: RandomInputs, i: number, preferred: Term | undefined): TraceState | null {
    const { machine, steps } = this.#formulas;
    const { taken, state, inputs: constraints } = steps[i];
    const isSelected = preferred !== undefined && inputs.steer(preferred);
    if (!(isSelected || inputs.steer(taken)) || !constraints.every((t) => inputs.steer(t))) return null;
    if (![taken, ...constraints, not(this.#fails[i])].every((t) => inputs.model.truth(t))) return null;
    return decodeState(machine.m, state, null, inputs.model);
  }

  /** Compares the predicates that end in state `i`. */
  #comparePredicates(model: Evaluator, i: number): void {
    const { machine, steps, predicates, hypothesis } = this.#formulas;
    for (const { expr, state, next, holds, failures } of predicates) {
      const from = next === null ? i : i - 1;
      const named = this.#names.get(expr);
      if (named === undefined || (next ?? state) !== steps[i].state || state !== steps[from]?.state) continue;
      const metFailures = failures.filter((f) => model.truth(f.guard));
      // a needless failure weakens a conclusion, but removes a state from the hypothesis
      const isAssumed = (): boolean => i === 0 && hypothesis.includes(named);
      if (metFailures.length > 0 && !(isAssumed() && metFailures.every((f) => definiteFailures.has(f.kind)))) continue;
      const truth = this.#probe.truth(named, 1, this.#states[from].values, next && this.#states[i].values);
      if (metFailures.length > 0) {
        if (truth === true) this.#refute(`${named.name} is TRUE, but is encoded as an error`);
      } else if (truth instanceof EvaluationError) {
        if (!machine.hasSkippedOperand) this.#refute(`the encoding of ${named.name} omits an error: ${truth.message}`);
      } else if (truth !== undefined && truth !== model.truth(holds)) {
        this.#refute(`${named.name} is ${truth ? "TRUE" : "FALSE"}, but is encoded as ${truth ? "FALSE" : "TRUE"}`);
      }
    }
  }

  /** Compares step `i` with the real successors of the state before it. `encoded` is one that the formulas allow. */
  #compareStep(model: Evaluator, i: number, encoded: TraceState | null): void {
    const { machine, steps, usesEnabled } = this.#formulas;
    if (model.truth(this.#fails[i])) return;
    const step = steps[i];
    const { values } = this.#states[i - 1];
    const partial = new PartialEvaluator(machine.m.terms, model, step.age);
    // other inputs may meet a failure, after which the formulas mean nothing
    const neverFails = (): boolean => partial.excludes([this.#fails[i]]);
    const actual = this.#probe.successors(this.#action, values);
    if (actual === undefined) return;
    if (actual instanceof EvaluationError) {
      if (!machine.hasSkippedOperand && neverFails())
        this.#refute(`the encoding of Next omits an error: ${actual.message}`);
      return;
    }
    if (encoded !== null && !actual.states.some((s) => sameState(s, encoded.values))) {
      if (actual.isComplete || this.#probe.truth(this.#next, 1, values, encoded.values) === false)
        this.#refute("the encoding allows a step that Next does not", encoded);
    }
    const successor = actual.states.at(this.#probe.sampler.below(actual.states.length));
    if (successor === undefined) {
      if (usesEnabled && actual.isComplete && partial.excludes([not(step.enabled)]) && neverFails())
        this.#refute("a deadlock is encoded as a state with a successor");
    } else if (usesEnabled && !step.enabledIsDoubtful && partial.excludes([step.enabled]) && neverFails()) {
      this.#refute("a state with a successor is encoded as a deadlock", { values: successor, action: null });
    } else if (this.#isLost(partial, step, successor) && neverFails()) {
      this.#refute("the encoding excludes a step of Next", { values: successor, action: null });
    }
  }

  /** Returns true only if no outcome of the step leads to these values. */
  #isLost(partial: PartialEvaluator, { state, selectors, taken }: Step, values: TraceState["values"]): boolean {
    const matches = state.map((s, v) => (s === null ? TRUE : this.#matcher.matches(s, values[v])));
    if (selectors.length === 0) return partial.excludes([taken, ...matches]);
    const nodes = new Set(selectors.map(({ value }) => value >> 1));
    return partial
      .notFalse(selectors, ({ guard }) => guard)
      .every(({ guard, value }) =>
        partial.excludes([guard, ...matches], (node) => (nodes.has(node) ? node === value >> 1 : undefined)),
      );
  }

  #refute(reason: string, ...successor: readonly TraceState[]): never {
    const variables = this.#formulas.machine.program.variables.map((v) => v.name);
    const states = [...this.#states, ...successor];
    throw new Disagreement(`${reason} (the first state is random, and may be unreachable)`, { variables, states });
  }
}

/** Returns a test of whether decoding a value is cheap. A lazy set may be huge or infinite. */
export function decodability({ m }: Machine): (s: Sym | null) => boolean {
  const isCheap = remember((s: Sym): boolean => {
    if (s.kind === "lazy") return s.set.kind === "interval" && hullSize(m, s.set) <= tuning.crossCheck.comparisons;
    if (s.kind === "set") return s.cells.every((c) => isCheap(c.value));
    if (s.kind === "function") return s.cells.every((c) => isCheap(c.key) && isCheap(c.value));
    return s.kind === "union" ? s.alternatives.every((a) => isCheap(a.value)) : s.kind !== "pointwise";
  });
  return (s) => s !== null && isCheap(s);
}
