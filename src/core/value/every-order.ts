// NOTE(every-order): a comparison stops at the first difference, and a search or a sort compares only some pairs. So a
// comparison of different kinds may be an error in one order of the model values, and never happen in another. While
// `everyOrder.isOn`, comparisons reject all operands that might fail in some order. They decide that by outlines, which
// a permutation of model values of one type leaves unchanged.
import { resetBetweenCalls, spend, ticks } from "../../runtime/index.ts";
import { modelType } from "./construct.ts";
import { Hashed } from "./nodes.ts";
import type { SetValue, Value } from "./value.ts";

/** Whether evaluations in this thread must fail if they might fail in any order of the model values. */
export const everyOrder = { isOn: false };

/** Calls `run`, which must be synchronous, with this value of `everyOrder.isOn`. */
export function inEveryOrder<T>(isOn: boolean, run: () => T): T {
  const outer = everyOrder.isOn;
  everyOrder.isOn = isOn;
  try {
    return run();
  } finally {
    everyOrder.isOn = outer;
  }
}

/** False only if the two values are comparable in every order. */
export const mayMismatch = (a: Value, b: Value): boolean => outlineOf(a).join(outlineOf(b)) === mixed;

/** False only if the value is comparable with all elements in every order. */
export function mayMismatchElement(value: Value, set: SetValue): boolean {
  const outline = outlineOf(value);
  return outline !== neutral && outline.at("element").join(outlineOf(set)) === mixed;
}

/** False only if any two of all these values are comparable in every order. */
export const mayMismatchAmong = (a: readonly Value[], b: readonly Value[]): boolean =>
  outlineOfAll(a).join(outlineOfAll(b)) === mixed;

/** Parts of two values can meet in a comparison only if they have the same position: "element" in a set, "key" or
 *  "value" in a function, a number for the length and index in a tuple, or the fields and the field of a record. */
type Position = string | number;

const interned = new Map<string, Outline>();
/** Further outlines count as mixed, which bounds the memory. */
const maxOutlines = 50_000;
let nextId = 0;

/** The kind of some values, and the outline of their parts at each position. Equal outlines are one object. */
class Outline {
  readonly id = nextId++;
  readonly kind: string;
  readonly parts: ReadonlyMap<Position, Outline>;
  readonly #joins = new Map<Outline, Outline>();
  readonly #containers = new Map<Position, Outline>();

  constructor(kind: string, parts: ReadonlyMap<Position, Outline>) {
    this.kind = kind;
    this.parts = parts;
  }

  clearCaches(): void {
    this.#joins.clear();
    this.#containers.clear();
  }

  /** Returns the outline of the values of both. */
  join(other: Outline): Outline {
    if (this === other || other === neutral) return this;
    if (this === neutral) return other;
    let joined = this.#joins.get(other);
    if (joined === undefined) {
      const parts = new Map(this.parts);
      for (const [position, part] of other.parts) parts.set(position, part.join(parts.get(position) ?? neutral));
      joined = this.kind === other.kind ? intern(this.kind, parts) : mixed;
      this.#joins.set(other, joined);
    }
    return joined;
  }

  /** Returns the outline of a set or function that has such values at `position`. */
  at(position: Position): Outline {
    let container = this.#containers.get(position);
    if (container === undefined) {
      const parts = new Map<Position, Outline>(this === neutral ? [] : [[position, this]]);
      container = intern(position === "element" ? "set" : "function", parts);
      this.#containers.set(position, container);
    }
    return container;
  }
}

function intern(kind: string, parts: ReadonlyMap<Position, Outline> = new Map()): Outline {
  if ([...parts.values()].some((part) => part === mixed)) return mixed;
  const key = JSON.stringify([kind, [...parts].map(([position, { id }]) => `${position} ${id}`).sort()]);
  if (!interned.has(key) && interned.size < maxOutlines) interned.set(key, new Outline(kind, parts));
  return interned.get(key) ?? mixed;
}

/** Values that have different kinds at some position. */
const mixed = intern("mixed");
/** No values, or untyped model values, which are comparable with everything. */
const neutral = intern("neutral");
const [booleans, integers, strings] = ["boolean", "integer", "string"].map((kind) => intern(kind));

// An outline that an older value still holds stays valid: only `mixed` and `neutral` must be unique.
resetBetweenCalls(() => {
  for (const [key, outline] of interned) {
    outline.clearCaches();
    if (![mixed, neutral, booleans, integers, strings].includes(outline)) interned.delete(key);
  }
});

function outlineOf(value: Value): Outline {
  if (typeof value !== "object")
    return typeof value === "string" ? strings : typeof value === "boolean" ? booleans : integers;
  if (!(value instanceof Hashed)) return computeOutline(value);
  const known = Hashed.outline(value);
  if (known instanceof Outline) return known;
  const outline = computeOutline(value);
  Hashed.storeOutline(value, outline);
  return outline;
}

function outlineOfAll(values: readonly Value[]): Outline {
  spend(values.length >> 1);
  let outline = neutral;
  for (let i = 0; i < values.length; i++) outline = outline.join(outlineOf(values[i]));
  return outline;
}

/** Tuples, records and other functions never have equal domains, so only their keys can meet. */
function computeOutline(value: Extract<Value, object>): Outline {
  switch (value.kind) {
    case "model":
      return modelType(value) === null ? neutral : intern(`model ${modelType(value)}`);
    case "set":
      return outlineOfAll(value.elements).at("element");
    case "function":
      return outlineOfAll(value.keys).at("key").join(outlineOfAll(value.values).at("value"));
    case "tuple": {
      const { length } = value.elements;
      return outlineOfEntries(integers, value.elements, (i) => (length > maxTuple ? 0 : length * maxTuple + i));
    }
    case "record": {
      const positions = positionsOf(value.fields);
      return outlineOfEntries(strings, value.values, (i) => positions[i]);
    }
  }
}

/** The elements of longer tuples share one position. */
const maxTuple = 6;

function outlineOfEntries(keys: Outline, values: readonly Value[], positionOf: (i: number) => Position): Outline {
  spend(values.length * ticks.element);
  let outline = (values.length === 0 ? neutral : keys).at("key");
  for (let i = 0; i < values.length; i++) outline = outline.join(outlineOf(values[i]).at(positionOf(i)));
  return outline;
}

const fieldPositions = new WeakMap<readonly string[], readonly Position[]>();

function positionsOf(fields: readonly string[]): readonly Position[] {
  const known = fieldPositions.get(fields);
  if (known !== undefined) return known;
  const positions = fields.map((field) => `${fields.join()}.${field}`);
  fieldPositions.set(fields, positions);
  return positions;
}
