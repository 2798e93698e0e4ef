// Converts between our traces and Apalache's, both in the Informal Trace Format (ITF). Apalache's form of a value
// depends on its type: `<<1, 2>>` is a list as a sequence, `#tup` as a tuple, and `#map` as a function.
import { domainList, isFunction, rangeList, shownRecord, type Value } from "../value/index.ts";
import { parseType, printType, type Type, type Types } from "./type.ts";
import { isJsonObject } from "./from-tlc-json.ts";
import { metaOf } from "./portable-itf.ts";

/** An expression of the Informal Trace Format (Apalache ADR-015). */
export type ItfExpr =
  | boolean
  | string
  | readonly ItfExpr[]
  | { readonly [key: string]: ItfExpr | readonly (readonly [ItfExpr, ItfExpr])[] };

/** Apalache turns the model value `a` into the string "ModelValue_a". */
export const modelValuePrefix = "ModelValue_";

/** Returns the values in the forms that Apalache writes for this type, or null if one of them does not have the type.
 *  `untyped` writes the parts that the type leaves open. */
export function typedItf(
  values: readonly Value[],
  type: Type,
  untyped: (value: Value) => ItfExpr,
): readonly ItfExpr[] | null {
  let fits = true;
  const convert = (value: Value, expected: Type | undefined): ItfExpr => {
    const hasSecrets = typeof value === "object" && value.kind === "record" && shownRecord(value) !== value;
    // a lower-case name is a type variable
    const isUnconstrained = expected === undefined || (expected.kind === "name" && /^[a-z]/.test(expected.name));
    const form = isUnconstrained || hasSecrets ? untyped(value) : formOf(value, expected, convert);
    fits &&= form !== null;
    return form ?? false;
  };
  const forms = values.map((value) => convert(value, type));
  return fits ? forms : null;
}

/**
 * Returns the form of a value, with `convert` applied to its components; null if its outermost level has another type.
 */
function formOf(value: Value, type: Type, convert: (value: Value, type: Type | undefined) => ItfExpr): ItfExpr | null {
  if (type.kind === "name") return scalar(value, type.name);
  if (typeof value !== "object") return null;
  switch (type.kind) {
    case "Set":
      return value.kind === "set" ? { "#set": value.elements.map((e) => convert(e, type.element)) } : null;
    case "Seq":
      return value.kind === "tuple" ? value.elements.map((e) => convert(e, type.element)) : null;
    case "tuple":
      if (value.kind !== "tuple" || value.elements.length !== type.elements.length) return null;
      return { "#tup": value.elements.map((e, i) => convert(e, type.elements[i])) };
    case "function": {
      if (!isFunction(value)) return null;
      const range = rangeList(value);
      return { "#map": domainList(value).map((key, i) => [convert(key, type.key), convert(range[i], type.value)]) };
    }
    case "record":
      if (value.kind !== "record" || value.fields.some((name) => !type.fields.has(name))) return null;
      return Object.fromEntries(value.fields.map((name, i) => [name, convert(value.values[i], type.fields.get(name))]));
    case "variant": {
      if (value.kind !== "record" || value.fields.length !== 1 || !type.fields.has(value.fields[0])) return null;
      return { tag: value.fields[0], value: convert(value.values[0], type.fields.get(value.fields[0])) };
    }
  }
}

function scalar(value: Value, type: string): ItfExpr | null {
  if (type === "Int") return typeof value === "number" || typeof value === "bigint" ? { "#bigint": `${value}` } : null;
  if (type === "Bool") return typeof value === "boolean" ? value : null;
  if (typeof value === "object" && value.kind === "model") return modelValuePrefix + value.name;
  return typeof value === "string" ? value : null;
}

/** The parts of a spec that decide how a typed trace is read. */
export interface ItfScope {
  /** The annotated types, which apply to the names that `#meta.varTypes` lacks. */
  readonly types: Types;
  readonly variables: readonly string[];
  readonly modelValues: readonly string[];
}

/**
 * Prepares a trace that Apalache or Quint wrote for `fromItf`, which knows no types. Variants and model values get
 * their untyped forms, and the `params` that the spec treats as variables are added to `vars`. The other typed forms
 * can be read without a type. Malformed parts are left for `fromItf` to reject.
 */
export function withoutTypes(json: unknown, scope: ItfScope): unknown {
  if (!isJsonObject(json) || !Array.isArray(json.states) || !Array.isArray(json.vars)) return json;
  const meta = metaOf(json);
  const declared = meta.varTypes;
  // our own untyped traces, and the variables that were written untyped, have the forms that `fromItf` reads
  if (declared === undefined && "modelValues" in meta) return json;
  const types = typesOfTrace(meta, scope);
  const params = Array.isArray(json.params) ? json.params.filter((name) => scope.variables.includes(name)) : [];
  // ITF requires the parameters in the first state only
  const [first] = json.states;
  const paramValues = Object.fromEntries(
    Object.entries(isJsonObject(first) ? first : {}).filter(([k]) => params.includes(k)),
  );
  const models = new Map(
    declared === undefined ? [] : scope.modelValues.map((name) => [modelValuePrefix + name, name]),
  );
  const states = json.states.map((state) =>
    isJsonObject(state) ? untypedForm({ ...paramValues, ...state }, { kind: "record", fields: types }, models) : state,
  );
  return { ...json, vars: [...json.vars, ...params], states };
}

/** Returns the spec's types, except where the trace records a mismatch, overridden by those that the trace declares. */
function typesOfTrace(meta: Readonly<Record<string, unknown>>, scope: ItfScope): Types {
  const mismatches = [meta.typeMismatches].flat();
  const types = new Map([...scope.types].filter(([name]) => !mismatches.includes(name)));
  for (const [name, text] of Object.entries(isJsonObject(meta.varTypes) ? meta.varTypes : {})) {
    const type = parseType(String(text));
    const own = types.get(name);
    // `quint verify` declares the unit type as a record
    if (own !== undefined && printType(own).includes("<<>>")) continue;
    if (typeof type !== "string") types.set(name, type);
  }
  return types;
}

/** Rewrites the variants and model values in `json`. `models` maps Apalache's strings to names of model values. */
function untypedForm(json: unknown, type: Type | undefined, models: ReadonlyMap<string, string>): unknown {
  if (type === undefined) return json;
  if (typeof json === "string") return models.has(json) ? { "#unserializable": models.get(json) } : json;
  if (Array.isArray(json)) return json.map((element, i) => untypedForm(element, elementType(type, i), models));
  if (!isJsonObject(json)) return json;
  if (type.kind === "tuple" && type.elements.length === 0 && json.tag === "UNIT") return { "#tup": [] };
  if (type.kind === "variant" && typeof json.tag === "string" && "value" in json)
    return { [json.tag]: untypedForm(json.value, type.fields.get(json.tag), models) };
  const pairs = json["#map"];
  // a portable trace has a map in place of some records
  if (type.kind === "record" && Array.isArray(pairs) && pairs.every(Array.isArray))
    return {
      "#map": pairs.map(([name, ...value]) => [
        name,
        ...value.map((v) => untypedForm(v, type.fields.get(name), models)),
      ]),
    };
  const typeAt = (key: string): Type | undefined => {
    if (["#set", "#tup", "#map"].includes(key)) return type;
    return type.kind === "record" ? type.fields.get(key) : undefined;
  };
  return Object.fromEntries(Object.entries(json).map(([key, part]) => [key, untypedForm(part, typeAt(key), models)]));
}

/** Returns the type of an element of a set, sequence or tuple, or of an entry of a function. */
export function elementType(type: Type, index: number): Type | undefined {
  if (type.kind === "function") return { kind: "tuple", elements: [type.key, type.value] };
  if (type.kind === "tuple") return type.elements[index];
  return "element" in type ? type.element : undefined;
}
