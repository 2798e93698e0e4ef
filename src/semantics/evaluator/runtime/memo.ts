// The runtime of memoized expressions, whose code compile/memoize.ts generates. Costs are in ticks of counted work.
import { LRUCache } from "lru-cache";
import { equalValues } from "../../../core/value/compare.ts";
import { hashValue, knownHash } from "../../../core/value/hash.ts";
import { anyUnlisted } from "../../../core/value/unlisted.ts";
import type { Value } from "../../../core/value/value.ts";
import { spend, ticks, ticksSpent, tuning } from "../../../runtime/index.ts";
import { demand } from "./demand.ts";
import type { Outcome } from "./lazy.ts";
import { Thunk } from "./thunk.ts";

/** Ticks that hits must save for each lookup and each miss. The loops of invariants are faster than they are
 *  counted. */
const lookupTicks = 40;
const missTicks = 200;

/** One evaluation of a memoized expression. `keys` are the values of its variables. */
interface Entry {
  readonly owner: Memo;
  readonly hash: number;
  readonly keys: readonly Value[];
  /** Before there is a result, the tick count at the start of the evaluation; afterwards, the cost of the
   *  evaluation. */
  ticks: number;
  result: Outcome | undefined;
}

export interface MemoTable {
  /** @internal Its type comes from lru-cache, which users of the library do not have. */
  readonly entries: LRUCache<number, Entry>;
  /** The table is valid until `demand.unmade` changes: from then on a lazy result or a thunk may hide an error that
   *  another evaluation would report, see NOTE(demand). */
  readonly unmade: number;
}

/** Returns the table that all memos of one evaluator share. */
export const createMemoTable = (): MemoTable => ({
  entries: new LRUCache({ maxSize: tuning.memo.size, sizeCalculation: sizeOf }),
  unmade: demand.unmade,
});

/** Whether a result accumulates values after it is stored. `sizeOf` cannot estimate those, so it is not cached. */
const mayGrow = (result: Outcome): boolean =>
  typeof result === "object" && (result.kind === "lazy-function" || (result.kind === "lazy-set" && !result.finite));

/**
 * Estimates an entry's size in elements: what its evaluation has read or built, and what a lazy result may enumerate
 * later.
 */
function sizeOf({ ticks: cost, result }: Entry): number {
  const lazy = typeof result === "object" && result.kind === "lazy-set" ? result.size : 0;
  const visited = Math.min(cost / ticks.explicitStep, typeof result === "object" ? Infinity : tuning.memo.maxKeySize);
  return tuning.memo.entrySize + Math.ceil(Math.min(visited + lazy, tuning.memo.size / 4));
}

/** Whether a value can be a key. Hashing a value with a lazy part may fail, unless its hash is already known. */
const isKey = (value: Value | undefined): value is Value =>
  value !== undefined && (!anyUnlisted || typeof value !== "object" || knownHash(value) !== 0);

/** Returns the value of a local without evaluating anything; undefined for an operator, and for whatever is still lazy. */
export function asKey(local: Outcome | Thunk | (() => Outcome)): Value | undefined {
  const outcome = local instanceof Thunk ? local.known : local;
  if (typeof outcome !== "object") return typeof outcome === "function" ? undefined : outcome;
  return outcome.kind === "lazy-set" || outcome.kind === "lazy-function" ? undefined : outcome;
}

/**
 * Caches the results of one expression by the values of the variables that it reads. It disables itself, for
 * longer and longer periods, while its hits save less work than its lookups cost.
 */
export class Memo {
  /** The number of further evaluations for which generated code skips the lookup. */
  pause = 0;
  readonly #table: MemoTable;
  readonly #seed: number;
  #nextPause: number = tuning.memo.firstPause;
  #lookups = 0;
  #savedTicks = 0;

  /** `seed` distinguishes the hashes of this memo from those of the others in the table. */
  constructor(table: MemoTable, seed: number) {
    this.#table = table;
    this.#seed = seed;
  }

  /** Returns the entry for these values. On a miss the entry has no result yet, and is to be passed to `store`. Returns
   *  null if a variable has no value yet or may not be hashable, or if the table is no longer valid. */
  lookUp(keys: readonly (Value | undefined)[]): Entry | null {
    this.pause = 0;
    if (++this.#lookups === tuning.memo.trial) this.#review();
    if (this.#table.unmade !== demand.unmade || !keys.every(isKey)) return null;
    spend(ticks.memo);
    let hash = this.#seed;
    for (const key of keys) hash = Math.imul(hash ^ hashValue(key), 0x9e3779b1) >> 2; // stays a small integer
    const known = this.#table.entries.get(hash);
    if (known?.owner !== this || !keys.every((key, i) => equalValues(key, known.keys[i])))
      return { owner: this, hash, keys, ticks: ticksSpent(), result: undefined };
    this.#savedTicks += known.ticks;
    return known;
  }

  /** Completes an entry after a miss. */
  store(entry: Entry, result: Outcome): void {
    if (mayGrow(result)) return;
    entry.ticks = Math.max(0, ticksSpent() - entry.ticks);
    // a lazy set does its work after it is returned
    if (typeof result === "object" && result.kind === "lazy-set") entry.ticks += result.size;
    entry.result = result;
    this.#savedTicks -= missTicks;
    this.#table.entries.set(entry.hash, entry);
  }

  /** Ends a trial period, and pauses the memo if its hits have saved too little. */
  #review(): void {
    const pays = this.#savedTicks >= this.#lookups * lookupTicks;
    if (!pays) this.pause = this.#nextPause;
    this.#nextPause = pays ? tuning.memo.firstPause : Math.min(this.#nextPause * 4, 2 ** 28);
    this.#lookups = 0;
    this.#savedTicks = 0;
  }
}
