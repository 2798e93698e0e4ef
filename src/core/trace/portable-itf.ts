// ITF allows any metadata and any field name, but its readers do not. The Rust crate `itf` wants strings in `#meta`, and
// `itf-py` turns each record into a named tuple.
import { isJsonObject } from "./from-tlc-json.ts";

type Fields = { readonly [key: string]: unknown };

export interface ItfTrace {
  readonly "#meta": { readonly [key: string]: unknown };
  readonly vars: readonly string[];
  readonly states: readonly { readonly [key: string]: unknown }[];
  readonly loop?: number;
}

/** The lists and objects that Talus adds to the `#meta` of a trace or a state. */
const structuredKeys = ["modelValues", "typeMismatches", "unaliased", "counterexampleToInduction", "witnesses", "path"];

const pythonKeywords: ReadonlySet<string> = new Set(
  `False None True and as assert async await break class continue def del elif else except finally for from global if
  import in is lambda nonlocal not or pass raise return try while with yield`.split(/\s+/),
);

/** Returns the trace with portable metadata, and with a `#map` for each record that cannot be a named tuple. */
export function portableItf(itf: ItfTrace): ItfTrace {
  const states = itf.states.map((state) => mapFields(state, (v, key) => (key === "#meta" ? v : portableValue(v))));
  return withPortableMeta({ ...itf, states });
}

/** Returns the trace with its structured metadata as JSON text. */
export function withPortableMeta(itf: ItfTrace): ItfTrace {
  const asText = (owner: unknown): Fields =>
    mapFields(metaOf(owner), (value, key) => (structuredKeys.includes(key) ? JSON.stringify(value) : value));
  return { ...itf, "#meta": asText(itf), states: itf.states.map((state) => ({ ...state, "#meta": asText(state) })) };
}

/** Returns the structured `#meta` of a trace or a state, portable or not. A string that is not JSON stays as it is. */
export function metaOf(owner: unknown): Fields {
  if (!isJsonObject(owner) || !isJsonObject(owner["#meta"])) return {};
  return mapFields(owner["#meta"], (value, key) => {
    try {
      return structuredKeys.includes(key) && typeof value === "string" ? JSON.parse(value) : value;
    } catch {
      return value;
    }
  });
}

function portableValue(json: unknown): unknown {
  if (Array.isArray(json)) return json.map(portableValue);
  if (!isJsonObject(json)) return json;
  const fields = mapFields(json, portableValue);
  // a key with `#` marks a value that is not a record
  const isPortable = (key: string): boolean => /^[#A-Za-z]\w*$/.test(key) && !pythonKeywords.has(key);
  return Object.keys(fields).every(isPortable) ? fields : { "#map": Object.entries(fields) };
}

function mapFields(fields: Fields, change: (value: unknown, key: string) => unknown): Fields {
  return Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, change(value, key)]));
}
