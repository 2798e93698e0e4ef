import type { Chooser } from "../../../core/ir/positive-binders.ts";
import type { Value } from "../../../core/value/value.ts";
import { demand } from "./demand.ts";
import type { Site } from "./failure.ts";
import { isWitness } from "./force.ts";
import { Cursor, type LazySet } from "./lazy.ts";
import { Interval } from "./lazy-sets.ts";

/** Restricts the \E of an action to given witnesses, so that no branch enumerates a large set. Precondition: `binders`
 *  occur only positively. Then TRUE, a successor and an error are real, while FALSE is inconclusive if `hasSkipped`. */
export class Pins {
  hasSkipped = false;
  /** The witnesses that were used in place of a set. */
  readonly used = new Set<Value>();
  readonly #binders: ReadonlySet<Chooser>;
  readonly #witnessesOf: (binder: Chooser) => readonly Value[] | undefined;
  readonly #maxEnumerated: number;

  constructor(
    binders: ReadonlySet<Chooser>,
    witnessesOf: (binder: Chooser) => readonly Value[] | undefined,
    maxEnumerated: number,
  ) {
    this.#binders = binders;
    this.#witnessesOf = witnessesOf;
    this.#maxEnumerated = maxEnumerated;
  }

  /** Returns the elements to try; null means all of them. */
  inSet(binder: Chooser, set: LazySet, site: Site): Cursor | null {
    const witnesses = typeof binder === "string" || this.#binders.has(binder) ? this.#witnessesOf(binder) : undefined;
    if (witnesses === undefined || set.size <= this.#maxEnumerated) return null;
    this.hasSkipped = true;
    demand.unmade++; // keeps the result out of the caches
    const members = witnesses.filter((value) => isWitness(set, value, site));
    for (const value of members) this.used.add(value);
    return new Cursor(members);
  }

  inInterval(binder: Chooser, low: number | bigint, high: number | bigint, site: Site): readonly Value[] | null {
    return this.inSet(binder, new Interval(low, high), site)?.next() ?? null;
  }
}
