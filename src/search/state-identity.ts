import type { Evaluator } from "../eval/explicit/index.ts";
import type { NamedExpr } from "../core/ir/ir.ts";
import { fingerprint } from "../core/value/hash.ts";
import type { Value } from "../core/value/value.ts";
import { SymmetricHash } from "../transforms/symmetry/symmetric-hash.ts";
import type { Permutation } from "../transforms/symmetry/symmetry.ts";

/** Says which states count as the same: those with one fingerprint, of all variables or of the VIEW, after the
 *  permutation of SYMMETRY that makes it smallest. The chance that two different states have one fingerprint is that of
 *  64 random bits. */
export class StateIdentity {
  /** The fingerprint that `of` computed last. */
  readonly words = new Int32Array(2);
  readonly #evaluator: Evaluator;
  readonly #view: NamedExpr | null;
  readonly #symmetry: SymmetricHash | null;

  /** `symmetry` is the group without the identity. */
  constructor(evaluator: Evaluator, view: NamedExpr | null, symmetry: readonly Permutation[]) {
    this.#evaluator = evaluator;
    this.#view = view;
    this.#symmetry = symmetry.length === 0 ? null : new SymmetricHash([new Map(), ...symmetry]);
  }

  /** Computes `words`. */
  of(values: readonly Value[]): void {
    const seen = this.#view === null ? values : [this.#evaluator.state(this.#view.expr, values)];
    if (this.#symmetry === null) fingerprint(seen, this.words, 0);
    else this.#symmetry.least(seen, this.words);
  }
}
