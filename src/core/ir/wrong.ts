import type { Check } from "./ir.ts";

/** What is wrong with a state, or with a step. `C` is what names a check: threads tell each other its number. */
export type Wrong<C = Check> =
  /** What is required is false. */
  | { readonly kind: "violated"; readonly check: C }
  /** The check has no value; null: Init or Next has none. */
  | { readonly kind: "evaluation-error"; readonly check: C | null }
  /** `doubtful`: there may be a successor that only a choice from an infinite or large set leads to. */
  | { readonly kind: "deadlock"; readonly doubtful?: boolean };
