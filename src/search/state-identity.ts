import type { Evaluator } from "../eval/explicit/index.ts";
import type { NamedExpr } from "../core/ir/ir.ts";
import { StateHasher } from "../core/value/hash.ts";
import { legacyFingerprint } from "../core/value/legacy-hash.ts";
import type { Value } from "../core/value/value.ts";
import { tuning } from "../runtime/index.ts";
import { LegacySymmetricHash } from "../transforms/symmetry/legacy-symmetric-hash.ts";
import { SortedHash, sortableOrbits } from "../transforms/symmetry/sorted-hash.ts";
import { SymmetricHash } from "../transforms/symmetry/symmetric-hash.ts";
import type { Permutation } from "../transforms/symmetry/symmetry.ts";

/** The fingerprint functions of a search. "legacy" is for checkpoints of format 1. The others differ only under
 *  SYMMETRY: they are `SymmetricHash` and `SortedHash`. */
export type Fingerprints = "legacy" | "enumerated" | "sorted";

/** Says which states count as the same: those with one fingerprint, of all variables or of the VIEW, up to the
 *  permutations of SYMMETRY. The chance that two different states have one fingerprint is that of 64 random bits,
 *  except for legacy fingerprints. */
export class StateIdentity {
  /** The fingerprint that `of` computed last. */
  readonly words = new Int32Array(2);
  readonly fingerprints: Fingerprints;
  /** Whether a fingerprint is that of the whole state, as in NOTE(hash). */
  readonly isPlain: boolean;
  readonly #hasher = new StateHasher();
  readonly #evaluator: Evaluator;
  readonly #view: NamedExpr | null;
  readonly #symmetry: SortedHash | SymmetricHash | LegacySymmetricHash | null;

  /** `symmetry` is the group without the identity. `saved` is given to resume a checkpoint. */
  constructor(evaluator: Evaluator, view: NamedExpr | null, symmetry: readonly Permutation[], saved?: Fingerprints) {
    const isLegacy = saved === "legacy";
    const sorts = saved === undefined ? symmetry.length >= tuning.symmetry.maxEnumerated : saved === "sorted";
    const orbits = sorts ? sortableOrbits(symmetry) : null;
    this.fingerprints = saved ?? (orbits === null ? "enumerated" : "sorted");
    this.#evaluator = evaluator;
    this.#view = view;
    this.isPlain = view === null && symmetry.length === 0 && !isLegacy;
    const Hash = isLegacy ? LegacySymmetricHash : SymmetricHash;
    if (orbits !== null) this.#symmetry = new SortedHash(orbits);
    else this.#symmetry = symmetry.length === 0 ? null : new Hash([new Map(), ...symmetry]);
  }

  /** Computes `words`. */
  of(values: readonly Value[]): void {
    const seen = this.#view === null ? values : [this.#evaluator.state(this.#view.expr, values)];
    if (this.#symmetry === null) this.#fingerprint(seen, this.words);
    else this.#symmetry.fingerprint(seen, this.words);
  }

  /** Returns 53 bits of the fingerprint of a state, without VIEW and SYMMETRY. */
  hashOfState(values: readonly Value[]): number {
    const words = new Int32Array(2);
    this.#fingerprint(values, words);
    return (words[0] >>> 0) + (words[1] >>> 11) * 2 ** 32;
  }

  #fingerprint(values: readonly Value[], into: Int32Array): void {
    if (this.fingerprints === "legacy") legacyFingerprint(values, into);
    else this.#hasher.fingerprint(values, into);
  }
}
