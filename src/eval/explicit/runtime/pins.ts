import type { LocalId } from "../../../core/ir/ir.ts";
import type { Value } from "../../../core/value/value.ts";
import { demand } from "./demand.ts";
import type { Site } from "./failure.ts";
import { isWitness } from "./force.ts";
import { Cursor, type LazySet } from "./lazy.ts";
import { Interval } from "./lazy-sets.ts";

/** Restricts the \E of an action to given witnesses, so that no branch enumerates a large set. Precondition: `binders`
 *  occur only positively. Then TRUE, a successor and an error are real, while FALSE says nothing if `hasSkipped`. */
export class Pins {
  hasSkipped = false;
  readonly #binders: ReadonlySet<LocalId>;
  readonly #witnessesOf: (binder: LocalId) => readonly Value[] | undefined;
  readonly #maxEnumerated: number;

  constructor(
    binders: ReadonlySet<LocalId>,
    witnessesOf: (binder: LocalId) => readonly Value[] | undefined,
    maxEnumerated: number,
  ) {
    this.#binders = binders;
    this.#witnessesOf = witnessesOf;
    this.#maxEnumerated = maxEnumerated;
  }

  /** Returns the elements to try; null: all. */
  inSet(binder: LocalId, set: LazySet, site: Site): Cursor | null {
    const witnesses = this.#binders.has(binder) ? this.#witnessesOf(binder) : undefined;
    if (witnesses === undefined || set.size <= this.#maxEnumerated) return null;
    this.hasSkipped = true;
    demand.unmade++; // keeps the result out of the caches
    return new Cursor(witnesses.filter((value) => isWitness(set, value, site)));
  }

  inInterval(binder: LocalId, low: number | bigint, high: number | bigint, site: Site): readonly Value[] | null {
    return this.inSet(binder, new Interval(low, high), site)?.next() ?? null;
  }
}
