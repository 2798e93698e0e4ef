import type { Check } from "./ir.ts";

/** An error in a state or a step. `C` identifies a check; between threads, it is the check's index. */
export type Wrong<C = Check> =
  /** A required check is false. */
  | { readonly kind: "violated"; readonly check: C }
  /** The check cannot be evaluated; if `check` is null, Init or Next cannot. */
  | { readonly kind: "evaluation-error"; readonly check: C | null }
  /** `doubtful`: a choice from an infinite or large set was not fully explored, so a successor may exist. */
  | { readonly kind: "deadlock"; readonly doubtful?: boolean };
