import { spendOnText } from "./sizes.ts";
import { notation } from "./notation.ts";
import { anyUnlisted, Unlisted } from "./unlisted.ts";
import type { Value } from "./value.ts";
import { shownRecord } from "./withheld.ts";

/** The value as TLC prints it on one line: a TLA+ expression that denotes it. Records with a field that is not an
 *  identifier are printed as functions. For people and files: what is withheld (see `withhold`) is named only. */
export function printValue(value: Value): string {
  return notation()?.print(value) ?? print(value, shownRecord);
}

/** The same with everything in it, for what a spec computes of it. */
export function exactText(value: Value): string {
  const text = print(value, (record) => record);
  spendOnText(text.length);
  return text;
}

type Shown = typeof shownRecord;

function print(value: Value, shown: Shown): string {
  switch (typeof value) {
    case "boolean":
      return value ? "TRUE" : "FALSE";
    case "number":
      return String(value);
    case "bigint":
      return value.toString();
    case "string":
      return printString(value);
  }
  if (anyUnlisted && value instanceof Unlisted) return value.text();
  switch (value.kind) {
    case "model":
      return value.name;
    case "set":
      return `{${printList(value.elements, shown)}}`;
    case "tuple":
      return `<<${printList(value.elements, shown)}>>`;
    case "record": {
      const record = shown(value);
      if (record.kind === "model") return record.name;
      if (!record.fields.every(isFieldName)) return printPairs(record.fields, record.values, shown);
      return `[${record.fields.map((field, i) => `${field} |-> ${print(record.values[i], shown)}`).join(", ")}]`;
    }
    case "function":
      return printPairs(value.keys, value.values, shown);
  }
}

function printList(values: readonly Value[], shown: Shown): string {
  return values.map((v) => print(v, shown)).join(", ");
}

function printPairs(keys: readonly Value[], values: readonly Value[], shown: Shown): string {
  return `(${keys.map((key, i) => `${print(key, shown)} :> ${print(values[i], shown)}`).join(" @@ ")})`;
}

function isFieldName(name: string): boolean {
  return /^[A-Za-z0-9_]*[A-Za-z][A-Za-z0-9_]*$/.test(name);
}

const escapes: Readonly<Record<string, string>> = {
  "\\": "\\\\",
  '"': '\\"',
  "\n": "\\n",
  "\t": "\\t",
  "\r": "\\r",
  "\f": "\\f",
};

/** A TLA+ string literal. Half a surrogate pair, which JSON can hold and no TLA+ text, is listed. */
export function printString(text: string): string {
  return `"${text.replace(/[\\"\n\t\r\f\ud800-\udfff]/gu, (c) => escapes[c] ?? `\\u${c.charCodeAt(0).toString(16)}`)}"`;
}
