// The abstract domain of the value-flow analysis. A `Flow` describes the values that an expression can have: its
// strings and model values exactly, its integers and Booleans only by kind, and its composite values by structure.
// Flows form a lattice under `join`, with `noValue` at the bottom and `anyValue` at the top.
import type { Value } from "../../core/value/value.ts";
import { tuning } from "../../runtime/index.ts";

/**
 * A scalar: `"text` is a string, `@name` a model value, `#` any integer and `?` either Boolean. As the name of a field,
 * `#1` is the first component of a tuple.
 */
export type Atom = string;

/** The fields of a record or the components of a tuple. */
export type Fields = ReadonlyMap<Atom, Flow>;

/** The abstract value of an expression: a superset of the values that can reach it. */
export interface Flow {
  readonly atoms: ReadonlySet<Atom>;
  /** The elements of its sets; null if it is never a set. */
  readonly element: Flow | null;
  /** Its records and tuples, kept apart by the names of their fields. */
  readonly records: ReadonlyMap<string, Fields>;
  /** Its other functions, including sequences of unknown length. */
  readonly mapping: { readonly key: Flow; readonly value: Flow } | null;
  /** The nesting depth and the number of nodes, which are limited by `flowOf`. */
  readonly depth: number;
  readonly size: number;
}

const empty: Flow = { atoms: new Set(), element: null, records: new Map(), mapping: null, depth: 0, size: 0 };

/** No value at all. Compare it by identity. */
export const noValue: Flow = { ...empty };
/** Nothing is known. Compare it by identity. */
export const anyValue: Flow = { ...empty };

/** Builds a flow. One that is too deep or too large is widened to `anyValue`, so that the domain has finite height. */
function flowOf(atoms: Flow["atoms"], element: Flow | null, records: Flow["records"], mapping: Flow["mapping"]): Flow {
  let depth = 0;
  let size = 1;
  const count = (part: Flow): void => {
    depth = Math.max(depth, part.depth + 1);
    size += part.size;
  };
  if (element !== null) count(element);
  if (mapping !== null) [mapping.key, mapping.value].forEach(count);
  for (const fields of records.values()) fields.forEach(count);
  const { maxNesting, maxSize } = tuning.valueFlow;
  return depth > maxNesting || size > maxSize ? anyValue : { atoms, element, records, mapping, depth, size };
}

export const stringAtom = (text: string): Atom => `"${text}`;
export const indexAtom = (index: number | bigint): Atom => `#${index}`;
export const isString = (atom: Atom): boolean => atom[0] === '"';
export const isModelValue = (atom: Atom): boolean => atom[0] === "@";

export const atomFlow = (atom: Atom): Flow => flowOf(new Set([atom]), null, empty.records, null);
export const integers = atomFlow("#");
export const booleans = atomFlow("?");
export const setOf = (element: Flow): Flow => flowOf(empty.atoms, element, empty.records, null);
export const functionOf = (key: Flow, value: Flow): Flow => flowOf(empty.atoms, null, empty.records, { key, value });

export function recordOf(fields: readonly (readonly [Atom, Flow])[]): Flow {
  if (fields.length === 0) return functionOf(noValue, noValue);
  const names = JSON.stringify(fields.map(([name]) => name).sort());
  return flowOf(empty.atoms, null, new Map([[names, new Map(fields)]]), null);
}

export const tupleOf = (items: readonly Flow[]): Flow => recordOf(items.map((item, i) => [indexAtom(i + 1), item]));

export function flowOfValue(value: Value): Flow {
  if (typeof value === "string") return atomFlow(stringAtom(value));
  if (typeof value !== "object") return typeof value === "boolean" ? booleans : integers;
  switch (value.kind) {
    case "model":
      return atomFlow(`@${value.name}`);
    case "set":
      return setOf(joinAll(value.elements.map(flowOfValue)));
    case "tuple":
      return tupleOf(value.elements.map(flowOfValue));
    case "record":
      return recordOf(value.fields.map((name, i) => [stringAtom(name), flowOfValue(value.values[i])]));
    default:
      return functionOf(joinAll(value.keys.map(flowOfValue)), joinAll(value.values.map(flowOfValue)));
  }
}

/** The least upper bound. It is `a` itself if `b` adds nothing, which is how a fixed point is detected. */
export function join(a: Flow, b: Flow): Flow {
  if (a === b || b === noValue || a === anyValue) return a;
  if (a === noValue || b === anyValue) return b;
  const atoms = union(a.atoms, b.atoms);
  const element = a.element === null || b.element === null ? (a.element ?? b.element) : join(a.element, b.element);
  const records = joinMaps(a.records, b.records, joinFields);
  const mapping = joinMappings(a.mapping, b.mapping);
  const isSame = atoms === a.atoms && element === a.element && records === a.records && mapping === a.mapping;
  return isSame ? a : flowOf(atoms, element, records, mapping);
}

export const joinAll = (flows: readonly Flow[]): Flow => flows.reduce(join, noValue);

const joinFields = (a: Fields, b: Fields): Fields => joinMaps(a, b, join);

function union(a: ReadonlySet<Atom>, b: ReadonlySet<Atom>): ReadonlySet<Atom> {
  if (a === b || b.size === 0) return a;
  for (const atom of b) if (!a.has(atom)) return new Set([...a, ...b]);
  return a;
}

/** Joins two maps key by key, with `both` for a shared key. Returns `a` itself if nothing changes. */
function joinMaps<T>(a: ReadonlyMap<string, T>, b: ReadonlyMap<string, T>, both: (x: T, y: T) => T): typeof a {
  if (a === b || b.size === 0) return a;
  let grown: Map<string, T> | null = null;
  for (const [key, added] of b) {
    const old = a.get(key);
    const joined = old === undefined ? added : both(old, added);
    if (joined !== old) grown = (grown ?? new Map(a)).set(key, joined);
  }
  return grown ?? a;
}

function joinMappings(a: Flow["mapping"], b: Flow["mapping"]): Flow["mapping"] {
  if (a === null || b === null) return a ?? b;
  const key = join(a.key, b.key);
  const value = join(a.value, b.value);
  return key === a.key && value === a.value ? a : { key, value };
}

export const elementsOf = (set: Flow): Flow => (set === anyValue ? anyValue : (set.element ?? noValue));

/** Whether it may be a string, which is also a sequence of characters that the domain cannot express. */
export function mayBeString(flow: Flow): boolean {
  for (const atom of flow.atoms) if (isString(atom)) return true;
  return flow === anyValue;
}

/** The flow of the elements of `DOMAIN f`. */
export function keysOf(f: Flow): Flow {
  if (f === anyValue) return anyValue;
  const names = [...f.records.values()].flatMap((fields) => [...fields.keys()]);
  return joinAll([f.mapping?.key ?? noValue, ...names.map((name) => (isString(name) ? atomFlow(name) : integers))]);
}

/** The flow of `f[field]`; null stands for an argument that is not a literal. */
export function valuesOf(f: Flow, field: Atom | null = null): Flow {
  // indexing a string gives a character, which the domain cannot express
  if (f === anyValue || (!isString(field ?? "") && mayBeString(f))) return anyValue;
  let values = f.mapping?.value ?? noValue;
  for (const fields of f.records.values())
    values = join(values, field === null ? joinAll([...fields.values()]) : (fields.get(field) ?? noValue));
  return values;
}

/** The flow of `[f EXCEPT !path = value]`, which keeps the old values as well. */
export function updated(f: Flow, path: readonly (Atom | null)[], value: Flow): Flow {
  if (path.length === 0) return join(f, value);
  if (f.mapping === null && f.records.size === 0) return f;
  const [field, ...rest] = path;
  const update = (fields: Fields): Fields =>
    new Map([...fields].map(([name, old]) => [name, (field ?? name) === name ? updated(old, rest, value) : old]));
  const records = f.records.size === 0 ? f.records : new Map([...f.records].map(([key, r]) => [key, update(r)]));
  const mapping = f.mapping && { key: f.mapping.key, value: updated(f.mapping.value, rest, value) };
  return flowOf(f.atoms, f.element, records, mapping);
}
