import type { NamedExpr } from "../../core/ir/ir.ts";

/** Conjectured lemmas. Each holds in all sampled reachable states, and is not proved. */
export interface Suggestions {
  readonly sampledStates: number;
  /** The search ran out of work, so it may have missed a lemma. */
  readonly isCutShort?: true;
  /** The search for sufficient lemmas ran out of work. */
  readonly isUnranked?: true;
  /** `suffices` covers only states with small integers, sets and sequences. */
  readonly isForSmallStates?: true;
  readonly lemmas: readonly {
    /** The spec defines it already, and `text` is its name. */
    readonly isDefined?: true;
    /** The solver has found that the first failed obligation holds with it, or with all that have "together". */
    readonly suffices?: "alone" | "together";
    /** A name that the spec does not use, and the lemma in the language of the spec. */
    readonly name: string;
    readonly text: string;
    /** The action from whose weakest precondition it was derived. */
    readonly action?: string;
    /** @internal For further tests; the JSON omits it. */
    readonly formula?: NamedExpr["expr"];
    /** The obligations whose first counterexample it excludes. */
    readonly excludes: readonly { readonly conjunct: string; readonly action: string | null }[];
  }[];
}
