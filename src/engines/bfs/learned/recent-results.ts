import { spend } from "../../../runtime/index.ts";
import { type DecisionTrees, unknown } from "./decision-trees.ts";

/**
 * The last result of each tree, as long as the slots on its path keep their ids. Neighbours in the queue differ in few
 * slots, so most lookups need not follow an edge. Slots are told apart modulo 64.
 */
export class RecentResults {
  readonly #trees: DecisionTrees;
  /** Three words for each tree: its result or `unknown`, and the mask of its path. */
  readonly #entries: Int32Array;
  readonly #ids: Int32Array;
  readonly #seen: Int32Array;
  readonly #first: number;
  readonly #from: number;

  /** For the trees from `first` to before `end`, which read only the slots of `ids` from `from` to before `to`. */
  constructor(trees: DecisionTrees, [first, end]: readonly number[], ids: Int32Array, [from, to]: readonly number[]) {
    this.#trees = trees;
    this.#entries = new Int32Array(3 * (end - first)).fill(unknown);
    this.#ids = ids;
    this.#seen = new Int32Array(to - from);
    this.#first = first;
    this.#from = from;
  }

  /** Forgets the results whose slots have changed. Must be called between a change of the ids and `lookUp`. */
  refresh(): void {
    const ids = this.#ids;
    const seen = this.#seen;
    const entries = this.#entries;
    let low = 0;
    let high = 0;
    for (let i = 0, slot = this.#from; i < seen.length; i++, slot++) {
      if (seen[i] === ids[slot]) continue;
      seen[i] = ids[slot];
      if ((slot & 32) === 0) low |= 1 << slot;
      else high |= 1 << slot;
    }
    for (let at = 0; at < entries.length; at += 3)
      if (((entries[at + 1] & low) | (entries[at + 2] & high)) !== 0) entries[at] = unknown;
    spend((seen.length + entries.length) >> 4);
  }

  lookUp(tree: number): number {
    const entries = this.#entries;
    const at = 3 * (tree - this.#first);
    if (entries[at] === unknown) entries[at] = this.#trees.trace(tree, this.#ids, entries, at + 1);
    return entries[at];
  }
}
