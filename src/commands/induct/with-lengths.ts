import type { StateType, Variant } from "../../frontend/types/state-type.ts";

/**
 * Applies `change` to the maximum length of each sequence in the type, except within sets and other sequences. An
 * undefined length is unbounded.
 */
export function withLengths(type: StateType, change: (maxLength: number | undefined) => number | undefined): StateType {
  return type.map((variant): Variant => {
    if (variant.kind === "sequence") return { ...variant, maxLength: change(variant.maxLength) };
    if (variant.kind === "function") return { ...variant, range: withLengths(variant.range, change) };
    if (variant.kind !== "record") return variant;
    return { ...variant, fields: variant.fields.map((field) => withLengths(field, change)) };
  });
}
