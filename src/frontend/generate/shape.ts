import type { Span } from "../../base/span.ts";
import { booleanSet, makeSet, printValue, type SetValue, type Value } from "../../core/value/index.ts";
import { isBoolean, isTuple, type Variant } from "../types/state-type.ts";

/** The variant that all uses of a value have so far, or their conflict. */
type Shape =
  | (Variant<Unknown, Unknown> & { readonly layouts?: readonly Layout[] })
  /** A value of Apalache's module Variants, with the shape of each tag's value. `isOpen`: it may have more tags. */
  | { readonly kind: "tagged"; readonly cases: ReadonlyMap<string, Unknown>; readonly isOpen: boolean }
  /** `uses`: the first two that disagree; none while the parts of a shape are being joined. */
  | { readonly kind: "several"; readonly uses: readonly Use[] };

/** An outermost kind of value, and the expression that first gave it to a type; null until `locate` has reached it. */
export interface Use {
  readonly kind: string;
  span: Span | null;
}

/** The fields of one record constructor or annotation, each with the strings that it is given there, if those are known.
 *  Records with different fields have one shape, as in Apalache's old type system; their layouts tell them apart. */
export type Layout = ReadonlyMap<Value, SetValue | null>;

type Of<Kind> = Extract<Shape, { kind: Kind }>;

/** The only value of Apalache's type UNIT. */
export const unit = "U_OF_UNIT";

/** Returns the types of the elements, fields, keys and values of a shape. */
export function partsOfShape(shape: Shape): readonly Unknown[] {
  if (shape.kind === "tagged") return [...shape.cases.values()];
  if (shape.kind === "function") return [shape.keys, shape.range];
  return shape.kind === "record" ? shape.fields : "element" in shape ? [shape.element] : [];
}

/** A type variable, in a union-find structure. */
export class Unknown {
  #same: Unknown | null = null;
  #shape: Shape | null;
  #isStated = false;
  #use: Use | null;
  /** Whether `locate` has run since the shape last changed. */
  #isLocated = false;

  constructor(shape: Shape | null = null) {
    this.#shape = shape;
    this.#use = shape && { kind: kindText(shape), span: null };
  }

  /** Attributes the new parts of this type to the expression at `span`, for the message about a conflict. */
  locate(span: Span): void {
    const root = this.#root();
    if (root.#isLocated || root.#shape === null) return;
    root.#isLocated = true;
    for (const use of root.#shape.kind === "several" ? root.#shape.uses : [root.#use])
      if (use !== null) use.span ??= span;
    for (const part of partsOfShape(root.#shape)) part.locate(span);
  }

  /** What is known by now; null: nothing. */
  get shape(): Shape | null {
    return this.#root().#shape;
  }

  /** Whether the spec states the outermost kind of this type, so that no further use can change it. */
  get isStated(): boolean {
    return this.#root().#isStated;
  }

  /** Records that the spec states this type, as an annotation, a product or a tuple of bound variables does. */
  stated(): this {
    this.#root().#isStated = true;
    return this;
  }

  /** Whether both were found to have one shape. */
  is(other: Unknown): boolean {
    return this.#root() === other.#root();
  }

  #root(): Unknown {
    return this.#same === null ? this : this.#same.#root();
  }

  /** Records that both have one shape. */
  static unify(a: Unknown, b: Unknown): void {
    const [x, y] = [a.#root(), b.#root()];
    if (x === y) return;
    x.#same = y;
    y.#isStated ||= x.#isStated;
    const [p, q] = [x.#shape, y.#shape];
    const uses = [x.#use, y.#use].filter((use) => use !== null);
    y.#use = uses.find(({ span }) => span !== null) ?? uses.at(0) ?? null;
    y.#isLocated = false;
    if (q === null) y.#shape = p;
    else if (p !== null) {
      y.#shape = { kind: "several", uses: [] }; // while the parts are joined: a value does not contain itself
      const earlier = [p, q].find((shape) => shape.kind === "several" && shape.uses.length > 0);
      const joined = earlier ?? join(p, q) ?? { kind: "several", uses };
      y.#shape = joined;
    }
  }
}

function kindText(shape: Shape): string {
  if (shape.kind === "finite") return isBoolean(shape.values) ? "a Boolean" : "a string or model value";
  if (shape.kind === "record" && isTuple(shape)) return "a tuple";
  return shape.kind === "integers" ? "an integer" : shape.kind === "tagged" ? "a variant" : `a ${shape.kind}`;
}

/** Whether one of the types, or a part of one, has conflicting uses. */
export function hasConflict(types: readonly Unknown[]): boolean {
  const shapes = new Set(types.map(({ shape }) => shape));
  for (const shape of shapes) {
    if (shape?.kind === "several") return true;
    if (shape !== null) for (const part of partsOfShape(shape)) shapes.add(part.shape);
  }
  return false;
}

/** Returns the shape that has both; null if they conflict. */
function join(p: Shape, q: Shape): Shape | null {
  if (p.kind === "integers" && q.kind === "integers")
    return { kind: "integers", seen: new Set([...(p.seen ?? []), ...(q.seen ?? [])]) };
  if (p.kind === "finite" && q.kind === "finite" && isBoolean(p.values) === isBoolean(q.values))
    return { kind: "finite", values: makeSet([...p.values.elements, ...q.values.elements]) };
  if ((p.kind === "set" || p.kind === "sequence") && q.kind === p.kind) return joined(q, [[p.element, q.element]]);
  if (p.kind === "function" && q.kind === "function")
    return joined(q, [
      [p.keys, q.keys],
      [p.range, q.range],
    ]);
  if (p.kind === "record" && q.kind === "record" && isTuple(p) === isTuple(q))
    if (!isTuple(p) || (admits(p, q) && admits(q, p))) return joinRecords(p, q);
  if (p.kind === "tagged" && q.kind === "tagged")
    return joined(
      { kind: "tagged", cases: new Map([...p.cases, ...q.cases]), isOpen: p.isOpen && q.isOpen },
      [...p.cases].map(([tag, value]) => [value, q.cases.get(tag) ?? value]),
    );
  const [first, second] = [itemsOf(p), itemsOf(q)];
  if (first === null || second === null) return joinMixed(p, q) ?? joinMixed(q, p);
  const element = new Unknown(); // tuples of different lengths are sequences
  return joined(
    { kind: "sequence", element },
    [...first, ...second].map((item) => [item, element]),
  );
}

function joined(result: Shape, pairs: readonly (readonly [Unknown, Unknown])[]): Shape {
  for (const [a, b] of pairs) Unknown.unify(a, b);
  return result;
}

/** Returns the elements of a sequence or a tuple; null for any other shape. */
export const itemsOf = (shape: Shape | null): readonly Unknown[] | null =>
  shape?.kind === "sequence" ? [shape.element] : shape?.kind === "record" && isTuple(shape) ? shape.fields : null;

const admits = (p: Of<"record">, q: Of<"record">): boolean =>
  p.isOpen === true || q.keys.every((key) => p.keys.includes(key));

function joinRecords(p: Of<"record">, q: Of<"record">): Shape {
  const fields = new Map(q.keys.map((key, i) => [key, q.fields[i]]));
  p.keys.forEach((key, i) => {
    Unknown.unify(p.fields[i], fields.get(key) ?? p.fields[i]);
    fields.set(key, p.fields[i]);
  });
  const layouts = new Map([...(p.layouts ?? []), ...(q.layouts ?? [])].map((one) => [textOf(one), one]));
  return recordShape(fields, p.isOpen === true && q.isOpen === true, [...layouts.values()]);
}

const textOf = (layout: Layout): string =>
  [...layout].map(([key, strings]) => `${printValue(key)}:${strings === null ? "" : printValue(strings)}`).join();

function recordShape(fields: ReadonlyMap<Value, Unknown>, isOpen: boolean, layouts: readonly Layout[]): Shape {
  const entries = [...fields].sort(([a], [b]) => (a < b ? -1 : 1));
  const keys = entries.map(([key]) => key);
  return { kind: "record", keys, fields: entries.map(([, field]) => field), isOpen, layouts };
}

/** A string is a sequence, and sequences and tuples are functions. */
function joinMixed(p: Shape, q: Shape): Shape | null {
  if (p.kind === "finite" && !isBoolean(p.values) && q.kind === "sequence") return p;
  const items = itemsOf(q);
  if (p.kind !== "function" || items === null || (p.keys.shape?.kind ?? "integers") !== "integers") return null;
  return joined(
    q.kind === "record" && q.isOpen === true ? p : q,
    items.map((item) => [item, p.range]),
  );
}

export const truth = (): Unknown => new Unknown({ kind: "finite", values: booleanSet });

export const integer = (...seen: readonly number[]): Unknown => new Unknown({ kind: "integers", seen: new Set(seen) });

/** A string or a model value, such as these. */
export const atom = (...seen: readonly Value[]): Unknown => new Unknown({ kind: "finite", values: makeSet(seen) });

export const functionOf = (keys: Unknown, range: Unknown): Unknown => new Unknown({ kind: "function", keys, range });

export const taggedOf = (cases: readonly (readonly [string, Unknown])[], isOpen = true): Unknown =>
  new Unknown({ kind: "tagged", cases: new Map(cases), isOpen });

export function recordOf(fields: readonly (readonly [Value, Unknown])[], isOpen = false): Unknown {
  const layout = new Map(fields.map(([key, field]) => [key, stringsIn(field)]));
  return new Unknown(recordShape(new Map(fields), isOpen, isOpen ? [] : [layout]));
}

/** Returns the strings and model values of a shape; null if it has none. */
const stringsIn = ({ shape }: Unknown): SetValue | null =>
  shape?.kind === "finite" && !isBoolean(shape.values) && shape.values.elements.length > 0 ? shape.values : null;

export const tupleOf = (fields: readonly Unknown[], isOpen = false): Unknown =>
  new Unknown({ kind: "record", keys: fields.map((_, i) => i + 1), fields, isOpen });

/** A set of such elements. */
export function setOf(element: Unknown): Unknown {
  return new Unknown({ kind: "set", element });
}

/** What the elements of a set are. */
export function elementOf(set: Unknown): Unknown {
  const { shape } = set;
  if (shape?.kind === "set") return shape.element;
  const element = new Unknown();
  Unknown.unify(set, setOf(element));
  return element;
}
