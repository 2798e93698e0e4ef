import { booleanSet, equalValues, type SetValue, type Value } from "../../core/value/index.ts";

/**
 * An inferred type of a variable, or of a part of one: the union of its variants. Proofs infer it from sampled values,
 * and `Gen` and `talus init` by unification. It is only a guess, and no verdict depends on its being right.
 */
export type StateType = readonly Variant[];

/**
 * One alternative of a type. During unification, the components (`Part`) and function domains (`Keys`) are type
 * variables.
 */
export type Variant<Part = StateType, Keys = SetValue> =
  | { readonly kind: "finite"; readonly values: SetValue }
  /** `seen` holds the literals that the spec uses with these integers. */
  | { readonly kind: "integers"; readonly isNatural?: boolean; readonly seen?: ReadonlySet<number> }
  | { readonly kind: "set"; readonly element: Part }
  | { readonly kind: "sequence"; readonly element: Part; readonly maxLength?: number }
  /** A record or a tuple. `isOpen`: it may have more keys. */
  | {
      readonly kind: "record";
      readonly keys: readonly Value[];
      readonly fields: readonly Part[];
      readonly isOpen?: boolean;
    }
  /** `isPartial`: the domain may be any subset of the keys. */
  | { readonly kind: "function"; readonly keys: Keys; readonly range: Part; readonly isPartial?: boolean };

export const isBoolean = (values: SetValue): boolean => equalValues(values, booleanSet);

/** Whether a "record" variant is a tuple, whose keys are 1..n, rather than a record with field names. */
export const isTuple = ({ keys }: { readonly keys: readonly Value[] }): boolean => typeof keys[0] !== "string";
