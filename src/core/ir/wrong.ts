import type { Check } from "./ir.ts";

/**
 * The kind of error that a search has found in a state or a step. A `Check` is an invariant, an action property or a
 * constraint. `C` is the type that identifies it: the check itself, or its index in messages between threads.
 */
export type Wrong<C = Check> =
  /** A required check is false. */
  | { readonly kind: "violated"; readonly check: C }
  /** The check cannot be evaluated; if `check` is null, Init or Next cannot. */
  | { readonly kind: "evaluation-error"; readonly check: C | null }
  /** `doubtful`: a choice from an infinite or large set was not fully explored, so a successor may exist. */
  | { readonly kind: "deadlock"; readonly doubtful?: boolean };
