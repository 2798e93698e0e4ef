// Decides at run time whether SYMMETRY is sound for an evaluation that uses CHOOSE or another operator that depends on
// the order of values.
import type { Span } from "../../../base/span.ts";
import { StateMap } from "../../../core/value/state-map.ts";
import type { Value } from "../../../core/value/value.ts";
import { spend, ticks, tuning } from "../../../runtime/index.ts";
import { EvaluationError } from "../evaluation-error.ts";
import { Asymmetry, type Twins } from "./asymmetry.ts";
import type { CacheGuards } from "./cache-guards.ts";

/** Repeats an evaluation, and reports its result as a set of rows of equal length: one value, or the successors. */
export type Observe = (report: (row: readonly Value[]) => void) => void;

/** The result of one repetition: its set of rows, or its error. */
type Observation = StateMap<true> | EvaluationError;

/** An operator whose result depends on the order. */
interface Choice {
  readonly construct: string;
  readonly span: Span;
}

/** The indices of permutations whose orders have given the same results so far. `choice` split them from the rest. */
interface OrderClass {
  readonly members: readonly number[];
  readonly choice: Choice;
}

/** The state of one evaluation and its repetitions. */
interface Evaluation {
  /** Those of the state whose successors are evaluated; null if all orders are compared. */
  readonly twins: Twins | null;
  /** The first choice of the original evaluation that calls for a repetition. */
  first: Choice | null;
  /** Its first choice among twins, which does not. */
  amongTwins: Choice | null;
  /** During a repetition, its class; the first member gives the order. */
  members: readonly number[] | null;
  /** The classes that still need a repetition. */
  readonly pending: OrderClass[];
  /** The choice that breaks symmetry. It is set for a last repetition, which finds the operator calls around that
   *  choice. */
  culprit: Span | null;
}

const newEvaluation = (twins: Twins | null): Evaluation => ({
  twins,
  first: null,
  amongTwins: null,
  members: null,
  pending: [],
  culprit: null,
});

/**
 * NOTE(orders): a permutation p defines an order of values, in which x precedes y if p(x) < p(y). Evaluating in the
 * state p(s) gives the image under p of evaluating in s with that order. So s represents all its images if the result
 * in s is the same in the orders of all permutations.
 *
 * An evaluation first runs in the real order. If a CHOOSE, a fold or SetToSeq depended on the order, it is repeated for
 * all permutations. Each repetition uses one order throughout, so equal choices stay equal. It stands for all the
 * permutations that make the same choices; each choice splits off those that do not, for later repetitions.
 *
 * NOTE(twins): two model values are twins in s if the group has their swap q, and q(s) = s. Then p and pq give the same
 * image of s. So every image of s is p(s) for some p that keeps each class of twins in the real order, and Next is
 * compared only in those orders. A CHOOSE whose candidates are all twins, such as the unused identifiers, has the same
 * result in each of them, and needs no repetition.
 *
 * The steps from p(s) are then exactly the pairs (p(s), p(t)) for the real successors t of s, action by action, and Next
 * fails in p(s) only if it does in s. So each reachable step, and not only its target, is the image of an explored step
 * under one permutation. The checks are still compared in all orders, and so have their values on all those
 * images. Equal orbits of successors would not do: `x' = CHOOSE i \in Id : TRUE` has them, but stutters only in some
 * images of s, which an action property can tell. The search takes only real steps, so its traces need no renaming.
 *
 * Precondition: Next reads nothing but the state, since a register or the path could tell twins apart. And there is no
 * trusted VIEW: p(s) may be unreachable, so one that loses nothing on the reachable states may merge it with one of them.
 */
export class OrderComparison {
  /** The number of choices that have depended on the order. */
  choices = 0;
  /** The number of evaluations that have been repeated. */
  repetitions = 0;
  readonly #permutationCount: number;
  readonly #guards: CacheGuards;
  /** Counts side effects, such as TLCSet. An evaluation that has any cannot be repeated. */
  readonly #effects: { readonly writes: number };
  /** The indices of all permutations. */
  #all: readonly number[] | null = null;
  #evaluation = newEvaluation(null);

  /** `size` is the number of permutations. */
  constructor(size: number, guards: CacheGuards, effects: { readonly writes: number }) {
    this.#permutationCount = size;
    this.#guards = guards;
    this.#effects = effects;
  }

  /** The index of the permutation whose order is in use; 0 is the identity. */
  get permutation(): number {
    return this.#evaluation.members?.[0] ?? 0;
  }

  /** Whether an evaluation is being repeated; it must not print or write files then. */
  get isRepeating(): boolean {
    return this.#evaluation.members !== null;
  }

  /** Records a CHOOSE and returns true if its candidates are all twins, so that it takes the first in every compared
   *  order. They need not be twins in the next state, so its result must not be cached. */
  recordIfTwins(candidates: readonly Value[], construct: string, span: Span): boolean {
    const evaluation = this.#evaluation;
    if (evaluation.twins?.include(candidates) !== true) return false;
    this.#guards.invalidate(span);
    evaluation.amongTwins ??= { construct, span };
    if (span === evaluation.culprit && evaluation.first === null) throw new Asymmetry(construct, span);
    return true;
  }

  /** Records a choice. `indexes` maps each permutation to the index of its result. */
  record(indexes: ArrayLike<number>, construct: string, span: Span): void {
    const evaluation = this.#evaluation;
    this.choices++;
    this.#guards.invalidate(span);
    evaluation.first ??= { construct, span };
    if (span === evaluation.culprit) throw new Asymmetry(construct, span);
    if (evaluation.members === null) return;
    spend(evaluation.members.length * ticks.permutedEntry);
    const [own, ...others] = Map.groupBy(evaluation.members, (member) => indexes[member]).values();
    evaluation.members = own;
    for (const members of others) evaluation.pending.push({ members, choice: { construct, span } });
  }

  /**
   * Runs an evaluation in the real order. If it made a choice, throws `Asymmetry` unless it had no effect and `observe`
   * gives the same rows, or the same error, in all orders, or in those that keep `twins` in the real order. Without
   * `observe`, only the real order matters.
   */
  run<T>(evaluate: () => T, observe: Observe | null, twins: Twins | null = null): T {
    const outer = this.#evaluation;
    const own = newEvaluation(twins);
    const { invalidations } = this.#guards;
    const { writes } = this.#effects;
    this.#evaluation = own;
    try {
      const result = attempt(evaluate);
      const choice = own.first ?? own.amongTwins;
      if (choice !== null && this.#effects.writes !== writes) this.#reject(choice, observe);
      if (own.first !== null && observe !== null) this.#compare(own.first, observe, writes);
      if (result instanceof EvaluationError) throw result;
      return result;
    } finally {
      this.#evaluation = outer;
      // the enclosing evaluation may still hold a cached lazy value in which this one has made the choice
      if (this.#guards.invalidations !== invalidations) outer.first ??= own.first ?? own.amongTwins;
    }
  }

  /** Repeats the evaluation once for each class of orders, and rejects it at the first difference. */
  #compare(first: Choice, observe: Observe, writes: number): void {
    const evaluation = this.#evaluation;
    this.repetitions++;
    this.#all ??= Array.from({ length: this.#permutationCount }, (_, i) => i);
    evaluation.pending.push({ members: evaluation.twins?.orders() ?? this.#all, choice: first });
    let inRealOrder: Observation | null = null;
    // The latest split comes first, so that a difference is attributed to the choice that made it.
    for (let count = 1, next = evaluation.pending.pop(); next !== undefined; count++, next = evaluation.pending.pop()) {
      evaluation.members = next.members;
      const found = observation(observe);
      inRealOrder ??= found;
      const isTooMany = count + evaluation.pending.length > tuning.symmetry.maxCombinations;
      if (isTooMany || this.#effects.writes !== writes || !areEqual(inRealOrder, found))
        this.#reject(next.choice, observe);
    }
  }

  /** Throws from inside the evaluation if possible, because the evaluator then attributes it to the user's call. */
  #reject({ construct, span }: Choice, observe: Observe | null): never {
    this.#evaluation.members ??= [0];
    this.#evaluation.culprit = span;
    if (observe !== null) observation(observe);
    throw new Asymmetry(construct, span);
  }
}

function attempt<T>(evaluate: () => T): T | EvaluationError {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof EvaluationError) return error;
    throw error;
  }
}

function observation(observe: Observe): Observation {
  return attempt(() => {
    const rows = new StateMap<true>();
    observe((row) => {
      spend(ticks.state + row.length * ticks.variable);
      rows.set(row, true);
    });
    return rows;
  });
}

function areEqual(a: Observation, b: Observation): boolean {
  if (a instanceof StateMap && b instanceof StateMap)
    return a.size === b.size && [...a.entries()].every(([row]) => b.get(row) === true);
  if (a instanceof StateMap || b instanceof StateMap) return false;
  const [x, y] = [a.diagnostic, b.diagnostic];
  return x.code === y.code && x.span.file === y.span.file && x.span.start === y.span.start;
}
