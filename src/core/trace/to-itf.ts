import { describePlace, type Sources } from "../diagnostic/index.ts";
import type { Value } from "../value/value.ts";
import { shownRecord } from "../value/withheld.ts";
import { type Algorithm, placesOf } from "./algorithm.ts";
import { type ItfTrace, portableItf } from "./portable-itf.ts";
import { actionText } from "./print-trace.ts";
import type { ActionLabel, Trace } from "./trace.ts";
import { printType, type Types } from "./type.ts";
import type { QuintSpec } from "./quint-notation.ts";
import { typedItf, type ItfExpr } from "./typed-itf.ts";
import { isSummaryName } from "../value/summary.ts";
import { atomsIn } from "../value/apply.ts";

export type { ItfTrace };

/** What the head of an ITF file says about where the trace comes from. */
export interface ItfMeta {
  readonly source: string; // the spec
  readonly description?: string;
  /** The trace over the spec's variables, where the states show an ALIAS instead. */
  readonly unaliased?: ItfTrace;
}

/** What the places of steps are found in. */
export interface ItfTexts {
  readonly sources: Sources;
  readonly algorithms: readonly Algorithm[];
  /** Present: variables are written by these types. */
  readonly types?: Types | undefined;
  /** Present: the trace is for Quint's tools, with their types and names. */
  readonly quint?: QuintSpec | undefined;
  readonly request?: { readonly portableItf?: boolean };
}

const noTexts: ItfTexts = { sources: new Map(), algorithms: [] };

/** The trace as ITF JSON, which `fromItf` reads back to the same values.
 *
 *  NOTE(itf-values) Integers are always `{"#bigint": "12"}`, sequences and tuples `#tup`, functions `#map`, records
 *  objects; a record with a field that is empty or begins with `#` is a `#map` with strings as keys, which is the same
 *  value. ITF has no model values: they are written as strings, as Apalache does, and `#meta.modelValues` lists them,
 *  so that reading knows them. A model value whose name also occurs as a string (or field) in the trace is not in that
 *  list and is written `{"#unserializable": "name"}` wherever it stands. So is what comes from the environment as a
 *  whole: `{"#unserializable": "IOEnv"}`. */
export function toItf(trace: Trace, meta: ItfMeta, texts: ItfTexts = noTexts): ItfTrace {
  if (texts.quint !== undefined) {
    const { source, names, types } = texts.quint;
    const nameOf = (name: string): string => names.get(name) ?? name;
    const renamed = {
      ...texts,
      quint: undefined,
      types: new Map([...types].map(([name, type]) => [nameOf(name), type])),
    };
    return toItf({ ...trace, variables: trace.variables.map(nameOf) }, { ...meta, source }, renamed);
  }
  const names = collectNames(trace);
  const plain = new Set([...names.models].filter((name) => !names.strings.has(name) && !isSummaryName(name)));
  const untyped = (value: Value): ItfExpr => valueToItf(value, plain);
  const typed = texts.types === undefined ? null : typedColumns(trace, texts.types, untyped);
  const itf: ItfTrace = {
    "#meta": {
      format: "ITF",
      "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
      ...meta,
      ...(trace.hypothesis && { counterexampleToInduction: trace.hypothesis }),
      modelValues: [...plain].sort(),
      ...typed?.meta,
    },
    vars: trace.variables,
    states: trace.states.map((state, i) => ({
      "#meta": {
        index: i,
        ...(state.action === null ? {} : stepMeta(state.action, texts)),
        ...(state.witnesses && { witnesses: state.witnesses.map(untyped) }),
      },
      ...Object.fromEntries(
        trace.variables.map((name, v) => [name, typed?.columns[v]?.[i] ?? untyped(state.values[v])]),
      ),
    })),
    ...(trace.loop === undefined ? {} : { loop: trace.loop }),
  };
  return texts.request?.portableItf === true ? portableItf(itf) : itf;
}

/** The values of each variable by its type. One that contradicts its annotation has none, and is listed in the head. */
function typedColumns(
  { variables, states }: Trace,
  types: Types,
  untyped: (value: Value) => ItfExpr,
): { readonly columns: readonly (readonly ItfExpr[] | null)[]; readonly meta: ItfTrace["#meta"] } {
  const varTypes = new Map<string, string>();
  const typeMismatches: string[] = [];
  const columns = variables.map((name, v) => {
    const type = types.get(name);
    if (type === undefined) return null;
    const values = states.map((state) => state.values[v]);
    const column = typedItf(values, type, untyped);
    if (column === null) typeMismatches.push(name);
    else varTypes.set(name, printType(type));
    return column;
  });
  const mismatches = typeMismatches.length === 0 ? {} : { typeMismatches };
  return { columns, meta: { varTypes: Object.fromEntries(varTypes), ...mismatches } };
}

/** The action of a step, and its places: where it is written, and for a step of a PlusCal algorithm also in the translation. */
function stepMeta(action: ActionLabel, { sources, algorithms }: ItfTexts): { readonly [key: string]: string } {
  const { place, translation } = placesOf(action.span, algorithms);
  return {
    action: actionText(action),
    ...(sources.has(place.file) ? { place: describePlace(place, sources) } : {}),
    ...(translation === null ? {} : { translation: describePlace(translation, sources) }),
  };
}

/** One value as ITF; model values in `plain` become strings, others `#unserializable`. */
export function valueToItf(value: Value, plain: ReadonlySet<string>): ItfExpr {
  const convert = (v: Value): ItfExpr => valueToItf(v, plain);
  switch (typeof value) {
    case "boolean":
    case "string":
      return value;
    case "number":
    case "bigint":
      return { "#bigint": value.toString() };
  }
  switch (value.kind) {
    case "model":
      return plain.has(value.name) ? value.name : { "#unserializable": value.name };
    case "set":
      return { "#set": value.elements.map(convert) };
    case "tuple":
      return { "#tup": value.elements.map(convert) };
    case "record": {
      const shown = shownRecord(value);
      if (shown.kind === "model") return convert(shown);
      if (shown.fields.some((field) => field === "" || field.startsWith("#")))
        return pairs(shown.fields, shown.values, convert);
      return Object.fromEntries(shown.fields.map((field, i) => [field, convert(shown.values[i])]));
    }
    case "function":
      return pairs(value.keys, value.values, convert);
  }
}

function pairs(keys: readonly Value[], values: readonly Value[], convert: (v: Value) => ItfExpr): ItfExpr {
  return { "#map": keys.map((key, i): readonly [ItfExpr, ItfExpr] => [convert(key), convert(values[i])]) };
}

interface Names {
  readonly models: Set<string>;
  readonly strings: Set<string>;
}

function collectNames(trace: Trace): Names {
  const names: Names = { models: new Set(), strings: new Set() };
  for (const { values, witnesses = [] } of trace.states)
    for (const atom of [...values, ...witnesses].flatMap(atomsIn)) {
      if (typeof atom === "string") names.strings.add(atom);
      else if (typeof atom === "object") names.models.add(atom.name);
    }
  return names;
}
