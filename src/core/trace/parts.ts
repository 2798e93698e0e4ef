import { printValue, shownRecord } from "../value/index.ts";
import { notation, type Parts, type ValuePart } from "../value/notation.ts";
import type { Value } from "../value/value.ts";
import { isIdentifier } from "./identifier.ts";

export type { Parts, ValuePart };

/** Returns the components of a value with their delimiters. A scalar has none. */
export function partsOf(value: Value): Parts {
  const other = notation();
  if (other !== undefined) return other.partsOf(value);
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
      const shown = shownRecord(value);
      if (shown.kind === "model") return none;
      if (!shown.fields.every(isIdentifier)) return mapping(shown.fields, shown.values);
      const parts = shown.fields.map((f, i) => ({ label: `${f} |-> `, key: null, value: shown.values[i] }));
      return { open: "[", close: "]", separator: ", ", parts };
    }
  }
}

function unlabelled(value: Value): ValuePart {
  return { label: "", key: null, value };
}

function mapping(keys: readonly Value[], values: readonly Value[]): Parts {
  const parts = keys.map((k, i) => ({ label: `${printValue(k)} :> `, key: k, value: values[i] }));
  return { open: "(", close: ")", separator: " @@ ", parts };
}
