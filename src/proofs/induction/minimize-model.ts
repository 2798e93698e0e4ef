import type { Assignment } from "../../solver/term/assignment.ts";
import { FALSE, not, type Term, type TermTable, TRUE } from "../../solver/term/term-table.ts";
import type { Magnitude, StateCosts } from "./state-costs.ts";

/**
 * Returns a model of the query under these further assumptions; null if there is none, or it takes too long to find.
 */
export type FindModel = (assumptions: readonly Term[]) => Promise<Assignment | null>;

/** Integers up to this magnitude are minimized together, and larger ones one by one. */
const maxSmall = 4n;

/** The maximum number of gates in a cardinality constraint. A larger one costs more than a smaller counterexample is
 *  worth. */
const maxGates = 200_000;

/**
 * Returns a model of the same query that makes a more readable counterexample. It minimizes these objectives in order:
 * 1. the number of large integers;
 * 2. for each state, the elements of sets and sequences, and then the locations that differ from an initial state;
 * 3. the integers themselves.
 *
 * For each objective it searches for the least satisfiable bound, which it then keeps as an assumption. The result may
 * not be minimal if `find` gives up.
 */
export async function minimizeModel(
  terms: TermTable,
  costs: readonly StateCosts[],
  model: Assignment,
  find: FindModel,
): Promise<Assignment> {
  const descent = new Descent(terms, model, find);
  const magnitudes = costs.flatMap((state) => state.magnitudes);
  const above = (bound: bigint): readonly Term[] => [...new Set(magnitudes.map(({ exceeds }) => exceeds(bound)))];
  // this comes first, so that a search that runs out of work has at least removed the large numbers
  await descent.minimizeCount(above(maxSmall));
  for (const { elements, changes } of costs) {
    await descent.minimizeCount(elements);
    await descent.minimizeCount(changes);
  }
  for (const magnitude of magnitudes) await descent.minimizeLarge(magnitude);
  for (let bound = maxSmall - 1n; bound >= 0n; bound--) await descent.minimizeCount(above(bound));
  return descent.model;
}

/** Lowers one cost after another. Invariant: `model` satisfies the query and all bounds that were kept. */
class Descent {
  model: Assignment;
  readonly #terms: TermTable;
  readonly #find: FindModel;
  readonly #kept: Term[] = [];

  constructor(terms: TermTable, model: Assignment, find: FindModel) {
    this.#terms = terms;
    this.model = model;
    this.#find = find;
  }

  /** Minimizes the number of true terms. */
  async minimizeCount(given: readonly Term[]): Promise<void> {
    const counted = given.filter((t) => t !== TRUE && t !== FALSE);
    const count = (): bigint => BigInt(counted.filter((t) => this.model.truth(t)).length);
    // if a counter would be too large, only keep the terms false that are false now
    const atMost = (bound: bigint): Term =>
      counted.length * Number(bound) <= maxGates
        ? not(exceedsCount(this.#terms, counted, Number(bound)))
        : not(this.#terms.any(counted.filter((t) => !this.model.truth(t))));
    await this.#minimize(0n, count, atMost);
  }

  async minimizeLarge({ exceeds, valueIn }: Magnitude): Promise<void> {
    if (valueIn(this.model) <= maxSmall) return;
    await this.#minimize(
      maxSmall + 1n,
      () => valueIn(this.model),
      (bound) => not(exceeds(bound)),
    );
  }

  /** Doubles the bound from below, since the optimum is usually far under the first model's cost, and then bisects. */
  async #minimize(minimum: bigint, cost: () => bigint, atMost: (bound: bigint) => Term): Promise<void> {
    let low = minimum;
    while (low < cost()) {
      const middle = (low + cost()) / 2n;
      const doubled = 2n * low;
      const bound = doubled < middle ? doubled : middle;
      const limit = atMost(bound);
      const found = limit === FALSE ? null : await this.#find([...this.#kept, limit]);
      if (found !== null) this.model = found;
      if (cost() > bound) low = bound + 1n;
    }
    const limit = atMost(cost());
    if (limit !== TRUE) this.#kept.push(limit);
  }
}

/** Whether more than `bound` of the terms are true: a sequential counter (Sinz, CP 2005). Hash-consing shares its gates
 *  between bounds. */
function exceedsCount(terms: TermTable, counted: readonly Term[], bound: number): Term {
  const exceeds = new Array<Term>(bound + 1).fill(FALSE);
  for (const t of counted)
    for (let k = bound; k >= 0; k--) exceeds[k] = terms.or(exceeds[k], k === 0 ? t : terms.and(t, exceeds[k - 1]));
  return exceeds[bound];
}
