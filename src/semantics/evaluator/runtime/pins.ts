import type { Chooser } from "../../../core/ir/positive-binders.ts";
import type { Value } from "../../../core/value/value.ts";
import { demand } from "./demand.ts";
import type { Site } from "./failure.ts";
import { isWitness } from "./force.ts";
import { Cursor, type LazySet } from "./lazy.ts";
import { Interval } from "./lazy-sets.ts";

/** The symbolic evaluator may enumerate `{e : x \in S}` up to this size of S, and then has no witness for x. */
const maxEnumeratedImage = 2 ** 14 + 1;

/** Pins the choices of an action to given witnesses, such as those of a solver's model, so that a replay need not
 *  enumerate a large set. A binder is the variable of an `\E` or of `{e : x \in S}`, or an assignment `x' \in S`.
 *
 *  Precondition: `binders` occur only positively. Then TRUE, a successor and an error are real, while FALSE is
 *  inconclusive if `hasSkipped`. */
export class Pins {
  /** Whether some set was replaced by its witnesses. */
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

  /** Returns the witnesses that are in the set. Returns null if the whole set is to be enumerated, because it is small
   *  or the binder is not pinned. `isImage`: it binds the variable of `{e : x \in S}`. */
  inSet(binder: Chooser, set: LazySet, site: Site, isImage = false): Cursor | null {
    if (isImage && set.size <= maxEnumeratedImage) return null;
    const witnesses = typeof binder === "string" || this.#binders.has(binder) ? this.#witnessesOf(binder) : undefined;
    if (witnesses === undefined || set.size <= this.#maxEnumerated) return null;
    this.hasSkipped = true;
    demand.unmade++; // keeps the result out of the caches
    const members = witnesses.filter((value) => isWitness(set, value, site));
    for (const value of members) this.used.add(value);
    return new Cursor(members);
  }

  /** Like `inSet`, for `low..high`. */
  inInterval(
    binder: Chooser,
    low: number | bigint,
    high: number | bigint,
    site: Site,
    isImage = false,
  ): readonly Value[] | null {
    return this.inSet(binder, new Interval(low, high), site, isImage)?.next() ?? null;
  }
}
