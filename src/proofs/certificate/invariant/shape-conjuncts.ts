import { noSpan as span } from "../../../base/span.ts";
import { bind, call, chain, field, implication, literal, local, select, tupled } from "../../../core/ir/build.ts";
import type { Binding, BoundVariable, Expr, VariableId } from "../../../core/ir/ir.ts";
import { maxListedKeys } from "../../../core/ir/lazy-functions.ts";
import { isField } from "../../../core/ir/value-expression.ts";
import type { TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import type { Ground } from "../../../../encodings/tla/values/sym.ts";
import { type FunctionShape, type Shape, sameShape } from "../../../../encodings/finite-domains/shape.ts";
import { makeSet } from "../../../core/value/construct.ts";
import type { Value } from "../../../core/value/value.ts";
import type { Cells } from "./function-domains.ts";
import { joinAll } from "./join-shapes.ts";
import type { NameSupply } from "../../../frontend/print/name-supply.ts";
import { placeOf } from "../../../../encodings/finite-domains/place.ts";
import { asProducts } from "./as-products.ts";
import { byLength } from "./sequence-lengths.ts";
import {
  boundAt,
  enumeration,
  hasOperators,
  interval,
  mapping,
  type Names,
  valueExpr,
  type Vocabulary,
} from "../../../frontend/print/vocabulary.ts";
import { hasMixedRange } from "./writable.ts";

/** Names for values and for bound variables, and the domains that a function may have whose values are of several
 *  kinds. */
interface ShapeNames extends Vocabulary {
  readonly supply: NameSupply;
  /** Variables that are bound around the expression. */
  readonly scope: readonly string[];
  readonly domains: (f: FunctionShape) => readonly Cells[];
}

/** Returns the type conjuncts of a variable: its membership in its finite domain, and a guarded membership for each
 *  component whose domain is narrower than the range of its function. */
export function shapeConjuncts(system: TransitionSystem, variable: VariableId, own: ShapeNames): readonly Expr[] {
  const whole = placeOf(system, { variable, path: [] }, own);
  const apart = apartFromKeys(whole.expr, whole.shape, own);
  if (apart !== null) return [membership(whole.expr, whole.shape, own), apart];
  const narrow = narrowCells(whole.shape, own.names).map(({ path, shape }) => {
    const place = placeOf(system, { variable, path }, own);
    const guards = place.guards.map((g) => (byLength(own.program, g) ?? g).expr);
    return implication(guards, membership(place.expr, shape, own));
  });
  return [membership(whole.expr, whole.shape, own), ...narrow];
}

/** `\A n \in Node : n \notin sent[n]`, where each value is any set of the keys but for its own key; else null. */
function apartFromKeys(whole: Expr, { scalars, set, function: f }: Shape, own: ShapeNames): Expr | null {
  if (f === null || scalars.length > 0 || set !== null || f.cells.length < 2) return null;
  const keys = f.cells.map((c) => c.key);
  const domain = makeSet(keys.map((k) => k.value));
  const name = own.names(domain);
  const isApart = f.cells.every(({ key, sure, value }) => {
    const elements = value.set?.elements ?? [];
    const isPlain = value.scalars.length === 0 && value.function === null && elements.every((e) => !e.sure);
    return (
      sure &&
      isPlain &&
      elements.length === keys.length - 1 &&
      elements.every((e) => e.element !== key && keys.includes(e.element))
    );
  });
  if (name === null || !isApart) return null;
  const n = bound(name, own);
  return bind("forall", [{ variable: n, set: literal(domain) }], call("\\notin", local(n), select(whole, local(n))));
}

function membership(e: Expr, shape: Shape, own: ShapeNames): Expr {
  const single = shape.scalars.length === 1 && shape.set === null && shape.function === null;
  return single ? call("=", e, valueExpr(shape.scalars[0].value, own)) : call("\\in", e, shapeSet(shape, own));
}

function setOf(values: readonly Value[], own: ShapeNames): Expr {
  const set = makeSet(values);
  return own.names(set) !== null
    ? literal(set)
    : (pairs(values, own) ?? asProducts(values, own) ?? valueExpr(set, own));
}

const bound = (wish: string, { supply, scope }: ShapeNames): BoundVariable =>
  boundAt(scope.length, supply.bound(wish, scope));

const inside = (own: ShapeNames, { name }: BoundVariable): ShapeNames => ({ ...own, scope: [...own.scope, name] });

/** A TLA+ set of which every value of the shape is an element (and, but for cells of one function that differ in shape,
 *  nothing else). */
function shapeSet(shape: Shape, own: ShapeNames): Expr {
  const scalars = shape.scalars.map((s) => s.value);
  const elements = shape.set?.elements.map(({ element, sure }) => ({ key: element, sure }));
  const parts = [
    ...(scalars.length === 0 ? [] : [scalarSet(scalars, own)]),
    ...(elements === undefined ? [] : [subsets(elements, "s", own)]),
    ...(shape.function === null ? [] : functionSets(shape.function, own)),
  ];
  return parts.length === 0 ? enumeration([]) : chain("\\union", parts);
}

type Keys = readonly Pick<Cells[number], "key" | "sure">[];

const keysOf = (cells: Keys): readonly Value[] => cells.map((c) => c.key.value);

/** The sets of these keys that contain the sure ones. */
function subsets(keys: Keys, wish: string, own: ShapeNames): Expr {
  const set = call("SUBSET", setOf(keysOf(keys), own));
  const sure = keysOf(keys.filter((k) => k.sure));
  if (sure.length === 0) return set;
  const variable = bound(wish, own);
  const body = call("\\subseteq", setOf(sure, inside(own, variable)), local(variable));
  return { kind: "filter", binding: { variable, set }, body, span };
}

/** All pairs over a named set, or all of different elements. */
function pairs(values: readonly Value[], own: ShapeNames): Expr | null {
  const rows = values.map((v) => (typeof v === "object" && v.kind === "tuple" ? v.elements : []));
  if (rows.some((row) => row.length !== 2)) return null;
  const base = makeSet(new Set(rows.flat()));
  const size = base.elements.length;
  if (own.names(base) === null || base.elements.some((v) => typeof v === "object" && v.kind !== "model")) return null;
  const set: Expr = { kind: "product", factors: [literal(base), literal(base)], span };
  if (rows.length === size ** 2) return set;
  if (rows.some(([a, b]) => a === b) || rows.length !== size * (size - 1)) return null;
  const variable = bound("p", own);
  const body = call("#", field(local(variable), 1), field(local(variable), 2));
  return { kind: "filter", binding: { variable, set }, body, span };
}

function scalarSet(scalars: readonly Value[], own: ShapeNames): Expr {
  if (scalars.length === 2 && scalars.every((s) => typeof s === "boolean")) return call("BOOLEAN");
  const set = makeSet(scalars);
  if (own.names(set) !== null) return literal(set);
  return extended(scalars, own) ?? (scalars.length > 2 ? interval(own.program, scalars) : null) ?? setOf(scalars, own);
}

/** `Node \union {None}`: the model values by the name of their set, with the others. */
function extended(scalars: readonly Value[], own: ShapeNames): Expr | null {
  const models: readonly Value[] = scalars.filter((v) => typeof v === "object" && v.kind === "model");
  const named = [models, ...models.map((one) => models.filter((m) => m !== one))].find(
    (part) => part.length > 1 && part.length < scalars.length && own.names(makeSet(part)) !== null,
  );
  if (named === undefined) return null;
  const others = scalars.filter((s) => !named.includes(s));
  return chain("\\union", [setOf(named, own), setOf(others, own)]);
}

/** Returns sets whose union contains the functions of the shape. */
function functionSets(f: FunctionShape, own: ShapeNames): readonly Expr[] {
  const { cells } = f;
  if (cells.length > 0 && hasMixedRange(f)) return own.domains(f).map((some) => cellsSet(some, own));
  if (cells.length === 0 || hasSetForEachCell(f, own.names)) return [cellsSet(cells, own)];
  const values = joinAll(cells.map((c) => c.value));
  const sure = cells.filter((c) => c.sure).length;
  if (sure === cells.length) return [call("->", scalarSet(keysOf(cells), own), shapeSet(values, own))];
  const isByLength = f.sequence && hasOperators(own.program, "..");
  const variable = bound(isByLength ? "n" : "d", own);
  const range = shapeSet(values, inside(own, variable));
  const union = (domain: Expr, set: Expr): Expr =>
    call("UNION", bind("map", [{ variable, set }], call("->", domain, range)));
  if (isByLength)
    return [union(call("..", literal(1), local(variable)), call("..", literal(sure), literal(cells.length)))];
  // `forMembership` recognizes only an enumeration
  if (!f.sequence && sure === 0 && cells.length > maxListedKeys)
    return [union(local(variable), call("SUBSET", enumeration(keysOf(cells).map((key) => valueExpr(key, own)))))];
  if (!f.sequence) return [union(local(variable), subsets(cells, "d", own))];
  return own.domains(f).map((some) => call("->", enumeration(keysOf(some).map(literal)), range));
}

/** The records, or the tuples, of just these cells. */
function cellsSet(cells: Cells, own: ShapeNames): Expr {
  if (cells.length === 0) return enumeration([tupled([])]);
  const keys = keysOf(cells);
  const sets = cells.map((c) => shapeSet(c.value, own));
  if (keys.every(isField))
    return { kind: "record-set", fields: keys.map((name, i) => ({ name, value: sets[i] })), span };
  if (keys.length === 1) return call("->", interval(own.program, keys) ?? enumeration(keys.map(literal)), sets[0]);
  if (typeof keys[0] === "number") return { kind: "product", factors: sets, span };
  // a keyword cannot be a field in `[f : S]`
  const bindings = sets.map((set, i): Binding => ({ variable: boundAt(own.scope.length + i, `v${i + 1}`), set }));
  const values = bindings.map(({ variable }) => local(variable));
  return bind("map", bindings, mapping(own.program, keys.map(literal), values));
}

/** Does `functionSets` say of each cell by itself what it may be, and not of all together? */
function hasSetForEachCell(f: FunctionShape, names: Names): boolean {
  if (hasMixedRange(f)) return true;
  return f.cells.every((c) => c.sure && isField(c.key.value)) && names(makeSet(keysOf(f.cells))) === null;
}

interface NarrowCell {
  readonly path: readonly Ground[];
  readonly shape: Shape;
}

/** Cells whose own shape is narrower than what `functionSets` says of all cells of their function. */
function narrowCells(shape: Shape, names: Names): readonly NarrowCell[] {
  if (shape.function === null) return [];
  const { cells } = shape.function;
  const joined = hasSetForEachCell(shape.function, names) ? null : joinAll(cells.map((c) => c.value));
  return cells.flatMap((c) => [
    ...(joined === null || sameShape(joined, c.value) ? [] : [{ path: [c.key], shape: c.value }]),
    ...narrowCells(c.value, names).map((n) => ({ path: [c.key, ...n.path], shape: n.shape })),
  ]);
}
