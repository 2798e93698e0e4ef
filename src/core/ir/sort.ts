// A small type language for the signatures of built-in operators in `builtins.ts`. TLA+ is untyped, so a sort only
// describes what an operator expects and returns. For example, Head takes `sequenceOf(a)` and gives `a`.

/** The sort of an argument or result of a built-in operator, as far as it is the same for every call. */
export type Sort =
  | { readonly kind: "anything" } // including a set or function that is not enumerated
  | { readonly kind: "boolean" | "integer" | "string" }
  /** A type variable: the same letter stands for values of the same structure. */
  | { readonly kind: "letter"; readonly letter: "a" | "b" }
  | { readonly kind: "set" | "sequence"; readonly element: Sort } // strings are sequences, too
  | { readonly kind: "function"; readonly key: Sort; readonly value: Sort };

/** The sort of a parameter: a value or an operator. */
export type Taken = Sort | { readonly kind: "operator"; readonly takes: readonly Sort[]; readonly gives: Sort };

// The constructors keep their literal types, so that TypeScript types can be derived from a signature.
export const anything = { kind: "anything" } as const;
export const boolean = { kind: "boolean" } as const;
export const integer = { kind: "integer" } as const;
export const string = { kind: "string" } as const;
export const a = { kind: "letter", letter: "a" } as const;
export const b = { kind: "letter", letter: "b" } as const;
export const setOf = <const S extends Sort>(element: S) => ({ kind: "set", element }) as const;
export const sequenceOf = <const S extends Sort>(element: S) => ({ kind: "sequence", element }) as const;
export const functionOf = <const K extends Sort, const V extends Sort>(key: K, value: V) =>
  ({ kind: "function", key, value }) as const;
export const operator = <const T extends readonly Sort[], const G extends Sort>(takes: T, gives: G) =>
  ({ kind: "operator", takes, gives }) as const;
