/** An obligation that an earlier run has proved. It is plain data, because it is sent between processes. */
export interface KeptProof {
  /** A digest of the claim, the action, and the parts of the model and the options that every obligation reads. */
  readonly key: string;
  /** The digests of the conjuncts that the proof assumes, types included. */
  readonly needs: readonly string[];
  /** The proof holds for sets and sequences of up to this many elements; null means any size. */
  readonly size: number | null;
}

/** The proofs that a run of `induct` may reuse, and a callback that receives its new ones. */
export interface KeptProofs {
  readonly proofs: readonly KeptProof[];
  /** A collision-resistant hash function. */
  readonly digest: (text: string) => string;
  readonly onProved: (proofs: readonly KeptProof[]) => void;
}

/** Whether the proof applies where these conjuncts are assumed, at this size. */
export function applies(proof: KeptProof, assumed: ReadonlySet<string>, size: number | null): boolean {
  return (proof.size ?? Infinity) >= (size ?? Infinity) && proof.needs.every((digest) => assumed.has(digest));
}
