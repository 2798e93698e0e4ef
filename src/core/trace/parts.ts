import { printValue, shownRecord } from "../value/index.ts";
import { notation, type Parts, type ValuePart } from "../value/notation.ts";
import type { Value } from "../value/value.ts";
import { isIdentifier } from "./identifier.ts";

export type { Parts, ValuePart };

/**
 * Splits a value into its delimiters and labelled components, so that a printer can wrap or abbreviate it. A scalar has
 * no components. The syntax is TLA+, unless another notation, such as Quint's, is in force.
 */
export function partsOf(value: Value): Parts {
  const otherNotation = notation();
  if (otherNotation !== undefined) return otherNotation.partsOf(value);
  const none: Parts = { open: "", close: "", separator: "", parts: [] };
  if (typeof value !== "object") return none;
  switch (value.kind) {
    case "model":
      return none;
    case "set":
      return { open: "{", close: "}", separator: ", ", parts: value.elements.map(unlabelled) };
    case "tuple":
      return { open: "<<", close: ">>", separator: ", ", parts: value.elements.map(unlabelled) };
    case "function":
      return mapping(value.keys, value.values);
    case "record": {
      const shown = shownRecord(value); // with secret values redacted
      if (shown.kind === "model") return none;
      if (!shown.fields.every(isIdentifier)) return mapping(shown.fields, shown.values);
      const parts = shown.fields.map((field, i) => ({ label: `${field} |-> `, key: null, value: shown.values[i] }));
      return { open: "[", close: "]", separator: ", ", parts };
    }
  }
}

function unlabelled(value: Value): ValuePart {
  return { label: "", key: null, value };
}

function mapping(keys: readonly Value[], values: readonly Value[]): Parts {
  const parts = keys.map((key, i) => ({ label: `${printValue(key)} :> `, key, value: values[i] }));
  return { open: "(", close: ")", separator: " @@ ", parts };
}
