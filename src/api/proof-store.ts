import { applies, type KeptProof } from "../certificate/induction/kept-proof.ts";
import { tuning } from "../runtime/tuning.ts";

export type { KeptProof };

/** The obligations that the runs of one long-lived client have proved. Invariant: no proof implies another one. */
export class ProofStore {
  /** The oldest key first. */
  readonly #byKey = new Map<string, readonly KeptProof[]>();

  get proofs(): readonly KeptProof[] {
    return [...this.#byKey.values()].flat();
  }

  add(proofs: readonly KeptProof[]): void {
    const { keys, perKey } = tuning.support.kept;
    for (const proof of proofs) {
      const known = this.#byKey.get(proof.key) ?? [];
      if (known.some((other) => implies(other, proof))) continue;
      this.#byKey.delete(proof.key);
      this.#byKey.set(proof.key, [...known.filter((other) => !implies(proof, other)), proof].slice(-perKey));
    }
    for (const key of this.#byKey.keys()) {
      if (this.#byKey.size <= keys) break;
      this.#byKey.delete(key);
    }
  }
}

const implies = (a: KeptProof, b: KeptProof): boolean => applies(a, new Set(b.needs), b.size);
