import { printValue, shownRecord } from "../value/index.ts";
import type { Value } from "../value/value.ts";
import { isIdentifier } from "./identifier.ts";

/** How a composite value is written: its parts with labels, and what stands around and between them. */
export interface Parts {
  readonly open: string;
  readonly close: string;
  readonly separator: string;
  readonly parts: readonly ValuePart[];
}

export interface ValuePart {
  readonly label: string; // `field |-> `, `key :> `, or empty
  readonly key: Value | null; // of `key :> `
  readonly value: Value;
}

/** The parts of a value; none of a name or a number. */
export function partsOf(value: Value): Parts {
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
