import type { Evaluator } from "../../../semantics/evaluator/index.ts";
import type { NamedExpr } from "../../../core/ir/ir.ts";
import { StateHasher } from "../../../core/value/hash.ts";
import type { Value } from "../../../core/value/value.ts";
import { tuning, uses } from "../../../runtime/index.ts";
import { SortedHash, sortableOrbits } from "../symmetry/sorted-hash.ts";
import { SymmetricHash } from "../symmetry/symmetric-hash.ts";
import type { Permutation } from "../symmetry/symmetry.ts";
import { SeededValues } from "./seeded-values.ts";

/** The fingerprint functions of a search. The first two differ only under SYMMETRY: they are `SymmetricHash` and
 *  `SortedHash`. "features" is that of the compiled search, whose subclass computes it. */
export type Fingerprints = "enumerated sum" | "sorted sum" | "features";

/** Says which states count as the same: those with one fingerprint, of all variables or of the VIEW, up to the
 *  permutations of SYMMETRY. The chance that two different states have one fingerprint is that of 64 random bits. */
export class StateIdentity {
  /** The fingerprint that `of` computed last. */
  readonly words = new Int32Array(2);
  readonly fingerprints: Fingerprints;
  /** Selects one of many independent hash functions. The default, 0, is the fastest. */
  readonly seed: number;
  readonly #hasher = new StateHasher();
  readonly #evaluator: Evaluator;
  readonly #view: NamedExpr | null;
  readonly #symmetry: SortedHash | SymmetricHash | null;
  readonly #seeded: SeededValues | null;

  /** `symmetry` is the group without the identity. `saved` is given to resume a checkpoint. */
  constructor(
    evaluator: Evaluator,
    view: NamedExpr | null,
    symmetry: readonly Permutation[],
    saved?: Fingerprints,
    seed = 0,
  ) {
    this.seed = seed;
    this.#seeded = seed === 0 ? null : new SeededValues(seed);
    const isLarge = uses("sortedOrbits") && symmetry.length >= tuning.symmetry.maxEnumerated;
    const sorts = saved?.startsWith("sorted") ?? isLarge;
    const orbits = sorts ? sortableOrbits(symmetry) : null;
    this.fingerprints = saved ?? (orbits === null ? "enumerated sum" : "sorted sum");
    this.#evaluator = evaluator;
    this.#view = view;
    const group = [new Map(), ...symmetry];
    if (symmetry.length === 0) this.#symmetry = null;
    else this.#symmetry = orbits === null ? new SymmetricHash(group) : new SortedHash(orbits);
  }

  /** Computes `words`. */
  of(values: readonly Value[]): void {
    const viewed = this.#view === null ? values : [this.#evaluator.state(this.#view.expr, values)];
    const seen = this.#seeded === null ? viewed : viewed.map(this.#seeded.of);
    if (this.#symmetry === null) this.#hasher.fingerprint(seen, this.words);
    else this.#symmetry.fingerprint(seen, this.words);
  }

  /** Returns 53 bits of the fingerprint of a state, without VIEW and SYMMETRY. */
  hashOfState(values: readonly Value[]): number {
    const words = new Int32Array(2);
    this.#hasher.fingerprint(values, words);
    return (words[0] >>> 0) + (words[1] >>> 11) * 2 ** 32;
  }
}
