import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { compareValues } from "../../../src/core/value/compare.ts";
import { everyOrder, inEveryOrder } from "../../../src/core/value/every-order.ts";
import { KindMismatch, strictCompare } from "../../../src/core/value/strict.ts";
import type { Value } from "../../../src/core/value/value.ts";
import { countTrue } from "../operators/cardinality.ts";
import { type Context, type Failure, fail, under } from "../context.ts";
import { equal } from "./equal.ts";
import { doubtComparison, failsInSomeOrder } from "./hidden-mismatch.ts";
import { unlistedIn } from "./infinite.ts";
import { sortOf } from "./parts.ts";
import { IncomparableRecords, shapeOf } from "./rich-records.ts";
import type { SymTable } from "./sym-table.ts";
import type { Span } from "../../../src/base/span.ts";
import type { Ground, Guarded, Sym } from "./sym.ts";
import { remember } from "../../../src/base/remember.ts";

/** What the values at one place inside of others are: their sorts, and what is inside of them. */
interface SortTree {
  readonly sorts: Set<string>;
  readonly inside: Map<string, SortTree>;
}

/** Whether the failure is that of comparing values of different kinds. */
export const isMismatch = ({ kind }: Failure): boolean => kind === "compare";

/** Fails where two elements are present that are of one sort and that TLC cannot compare all the same, as [v |-> 1]
 *  and [v |-> "a"]. Cost: linear, unless the elements have different sorts at one place. */
export function requireAlike(cx: Context, cells: readonly Guarded<Sym>[], span: Span): void {
  const composite = cells.filter(isGroundComposite);
  if (composite.length > 1 && areMixed(composite))
    composite.forEach((a, i) =>
      composite.slice(i + 1).forEach((b) => {
        if (refuses(a.value.value, b.value.value)) fail(cx, cx.m.terms.and(a.guard, b.guard), "compare", span);
        else doubtComparison(cx, a, b);
      }),
    );
  if (cells.every(({ value }) => value.kind === "ground" || value.kind === "integer")) return;
  // `setOfCells` compares those with an infinite part
  const finite = cells.filter(({ value }) => !hasLazySet(value) || unlistedIn(cx.m, value) === FALSE);
  for (const [own, others] of mixedGroups(cx.m, finite))
    own.forEach((a, i) => {
      for (const b of [...own.slice(i + 1), ...others]) {
        if (a.value.kind === "ground" && b.value.kind === "ground") continue;
        const inside = under(cx, cx.m.terms.and(a.guard, b.guard));
        if (inside !== null) equal(inside, a.value, b.value, span);
      }
    });
}

const isGroundComposite = (c: Guarded<Sym>): c is Guarded<Ground> =>
  c.value.kind === "ground" && typeof c.value.value === "object" && c.value.value.kind !== "model";

/** Fails where a ground cell is present that cannot be compared with `x`, as [v |-> 1] with [v |-> "a"].
 *  Precondition: the ground cells come first, and ascend. Cost: linear once for each list, and then logarithmic, unless
 *  there are such cells. */
export function requireAlikeElement(cx: Context, x: Ground, cells: readonly Guarded<Sym>[], span: Span): void {
  const { ground, areComparable, isMixedWith } = groundCellsOf(cells);
  if (cx.machine.exchanges.length > 0 && isMixedWith(x))
    for (const cell of ground) doubtComparison(cx, cell, { guard: TRUE, value: x });
  if (!everyOrder.isOn && areComparable && !meetsIncomparable(x, ground)) return;
  for (const { guard, value } of ground) if (refuses(value.value, x.value)) fail(cx, guard, "compare", span);
}

/** If any two values of an ascending list are incomparable, so are two neighbours. */
const groundCellsOf = remember((cells: readonly Guarded<Sym>[]) => {
  const ground = cells.filter((c): c is Guarded<Ground> => c.value.kind === "ground");
  const mixedBySorts = new Map<string, boolean>();
  const isMixedWith = (x: Ground): boolean => {
    const isMixed = mixedBySorts.get(sortsOf(x)) ?? areMixed([...ground, { guard: TRUE, value: x }]);
    mixedBySorts.set(sortsOf(x), isMixed);
    return isMixed;
  };
  return {
    ground,
    isMixedWith,
    areComparable: ground.every((c, i) => i === 0 || !refuses(ground[i - 1].value.value, c.value.value)),
  };
}, new WeakMap());

/** Searches for `x` by bisection. Incomparable cells agree with it up to the mismatch, so they are its neighbours. */
function meetsIncomparable(x: Ground, cells: readonly Guarded<Ground>[]): boolean {
  for (let low = 0, high = cells.length; low < high;) {
    const middle = (low + high) >> 1;
    const { value } = cells[middle];
    if (refuses(value.value, x.value)) return true;
    if (compareValues(value.value, x.value) < 0) low = middle + 1;
    else high = middle;
  }
  return false;
}

/** Throws `IncomparableRecords` unless the cells that are not ground can be compared with all others, whatever their
 *  values are; see NOTE(rich records). */
export function requireAlikeSymbolic(m: SymTable, cells: readonly Guarded<Sym>[]): void {
  const listed = cells.filter(({ value }) => !hasLazySet(value)); // the others are not expanded in any encoding
  if (mixedGroups(m, listed).length > 0) throw new IncomparableRecords();
}

/** Returns the groups in which a cell that is not ground may be incomparable with another: the cells of one shape, and
 *  those without a shape. Records of different shapes are unequal without an error. */
function mixedGroups(m: SymTable, cells: readonly Guarded<Sym>[]): readonly (readonly (readonly Guarded<Sym>[])[])[] {
  const groups = Map.groupBy(cells, ({ value }) => shapeOf(m, value));
  return [...groups]
    .map(([shape, group]) => [group, shape === null ? [] : (groups.get(null) ?? [])])
    .filter((parts) => {
      const compared = parts.flat();
      return compared.length > 1 && compared.some(({ value }) => value.kind !== "ground") && mayBeMixed(compared);
    });
}

/** Whether the value may contain a set that is not enumerated. */
export function hasLazySet(s: Sym): boolean {
  if (s.kind === "union") return s.alternatives.some(({ value }) => hasLazySet(value));
  if (s.kind === "set" || s.kind === "function") return s.cells.some(({ value }) => hasLazySet(value));
  return s.kind === "lazy";
}

/** Fails where TLC, which compares two sets or domains of one size in ascending order, meets elements that it cannot
 *  compare before it meets a difference. Precondition: all cells are ground. Cost: linear, unless kinds are mixed. */
export function requireAlikeSets(
  cx: Context,
  left: readonly Guarded<Sym>[],
  right: readonly Guarded<Sym>[],
  span: Span,
): void {
  const isGround = (c: Guarded<Sym>): c is Guarded<Ground> => c.value.kind === "ground";
  const [a, b] = [left.filter(isGround), right.filter(isGround)];
  if (a.length === 0 || b.length === 0 || !areMixed([...a, ...b])) return;
  if (everyOrder.isOn) requireAlike(cx, [...a, ...b], span); // any pair may come first; see NOTE(every-order)
  if (cx.machine.exchanges.length > 0) for (const x of a) for (const y of b) doubtComparison(cx, x, y);
  const { terms } = cx.m;
  const all = [...new Set([...a, ...b].map((c) => c.value))].sort((x, y) => compareValues(x.value, y.value));
  const [inLeft, inRight] = [a, b].map((cells) => {
    const guards = new Map(cells.map((c) => [c.value, c.guard]));
    return all.map((element) => guards.get(element) ?? FALSE);
  });
  const met: Term[] = [];
  let same: Term = TRUE;
  for (const [i, element] of all.entries()) {
    for (const [own, other] of [
      [inLeft, inRight],
      [inRight, inLeft],
    ]) {
      // the least element that only one side has meets the next element of the other side
      let waiting = terms.all([same, own[i], not(other[i])]);
      for (let j = i + 1; j < all.length && waiting !== FALSE; j++) {
        if (other[j] === FALSE) continue;
        if (refuses(element.value, all[j].value)) met.push(terms.and(waiting, other[j]));
        waiting = terms.and(waiting, not(other[j]));
      }
    }
    same = terms.and(same, terms.iff(inLeft[i], inRight[i]));
  }
  if (met.length > 0) fail(cx, terms.and(terms.any(met), sameSize(cx, left, right, span)), "compare", span);
}

/** When equally many cells are present on both sides. Precondition: the present cells of a side are distinct. */
export function sameSize(
  cx: Context,
  left: readonly { readonly guard: Term }[],
  right: readonly { readonly guard: Term }[],
  span: Span,
): Term {
  const [m, n] = [left, right].map((cells) =>
    countTrue(
      cx,
      cells.map((c) => c.guard),
    ),
  );
  return equal(cx, m, n, span);
}

/** Returns two of the values that cannot be elements of one set; null if all can. */
export function incomparablePair(values: readonly Ground[]): readonly [Ground, Ground] | null {
  if (!areMixed(values.map((value) => ({ guard: TRUE, value })))) return null;
  for (const [i, a] of values.entries()) {
    const b = values.slice(i + 1).find(({ value }) => refuses(a.value, value));
    if (b !== undefined) return [a, b];
  }
  return null;
}

/** Could it be that two of the values cannot be compared? */
function areMixed(cells: readonly Guarded<Ground>[]): boolean {
  const all = emptyTree();
  return withDistinctSorts(cells).some((c) => adds(all, c.value.value));
}

/** The same for cells that need not be ground; true also where it is not known. */
export function mayBeMixed(cells: readonly Guarded<Sym>[]): boolean {
  const all = emptyTree();
  return withDistinctSorts(cells).some((c) => addsPossible(all, c.value));
}

const emptyTree = (): SortTree => ({ sorts: new Set(), inside: new Map() });

/** Keeps one of the ground cells that have the same tree of sorts. A set of a thousand messages has only a few trees. */
function withDistinctSorts<T extends Guarded<Sym>>(cells: readonly T[]): readonly T[] {
  const seen = new Set<string>();
  return cells.filter(({ value }) => {
    if (value.kind !== "ground") return true;
    const isFirst = !seen.has(sortsOf(value));
    seen.add(sortsOf(value));
    return isFirst;
  });
}

/** The tree of sorts of a value, as text. */
const sortsOf = remember(({ value }: Ground): string => {
  const textOf = ({ sorts, inside }: SortTree): string =>
    `${[...sorts]}(${[...inside].map(([place, tree]) => JSON.stringify(place) + textOf(tree))})`;
  const tree = emptyTree();
  return adds(tree, value) ? "mixed" : textOf(tree);
}, new WeakMap());

/** Adds all that `s` may be to a shape; true if that then has two sorts at one place. */
function addsPossible(shape: SortTree, s: Sym): boolean {
  switch (s.kind) {
    case "ground":
      return adds(shape, s.value);
    case "choice":
    case "union":
      return s.alternatives.some((a) => addsPossible(shape, a.value));
    case "bool":
      return addsSort(shape, "boolean");
    case "integer":
      return addsSort(shape, "integer");
    case "set":
      return addsSort(shape, "set") || s.cells.some((c) => addsPossible(placeIn(shape, "element"), c.value));
    case "function":
      return (
        addsSort(shape, "function") ||
        s.cells.some(({ key, value }) => {
          const place = key.kind === "ground" ? placeOfKey(key.value) : key.kind === "integer" ? anyIndex : "value";
          return addsPossible(placeIn(shape, "key"), key) || addsPossible(placeIn(shape, place), value);
        }) ||
        hasOverlappingPlaces(shape)
      );
    case "lazy":
      return addsSort(shape, "set") || addsElements(placeIn(shape, "element"), s);
    case "pointwise":
      return true;
  }
}

/** Like `addsPossible`, for the elements of a set, which it does not enumerate. */
function addsElements(shape: SortTree, s: Sym): boolean {
  if (s.kind === "union") return s.alternatives.some(({ value }) => addsElements(shape, value));
  if (s.kind === "set") return s.cells.some(({ value }) => addsPossible(shape, value));
  if (s.kind === "ground" && typeof s.value === "object" && s.value.kind === "set")
    return s.value.elements.some((element) => adds(shape, element));
  if (s.kind !== "lazy") return true;
  const { set } = s;
  const addsEntries = (entries: readonly (readonly [key: Value, values: Sym])[]): boolean =>
    addsSort(shape, "function") ||
    entries.some(
      ([key, values]) => adds(placeIn(shape, "key"), key) || addsElements(placeIn(shape, placeOfKey(key)), values),
    ) ||
    hasOverlappingPlaces(shape);
  switch (set.kind) {
    case "interval":
      return addsSort(shape, "integer");
    case "powerset":
      return addsSort(shape, "set") || addsElements(placeIn(shape, "element"), set.base);
    case "records":
      return addsEntries(set.fields.map((field) => [field.name, field.set]));
    case "product":
      return addsEntries(set.factors.map((factor, i) => [i + 1, factor]));
    case "functions":
      return (
        addsEntries([]) ||
        addsElements(placeIn(shape, "key"), set.domain) ||
        addsElements(placeIn(shape, anyIndex), set.range) ||
        hasOverlappingPlaces(shape)
      );
    case "union":
      return addsElements(shape, set.left) || addsElements(shape, set.right);
    case "difference":
      return addsElements(shape, set.left);
    default:
      return true;
  }
}

const placeOfKey = (key: Value): string => (typeof key === "object" ? "value" : `value ${key}`);

/** The place of the values at symbolic integer keys, and at all keys in a set of functions. */
const anyIndex = "value at an integer";

/** Whether the values at symbolic integer keys may meet others, whose sorts are kept apart. */
const hasOverlappingPlaces = ({ inside }: SortTree): boolean =>
  inside.has(anyIndex) && [...inside.keys()].some((place) => place !== anyIndex && place !== "key");

function addsSort({ sorts }: SortTree, sort: string): boolean {
  sorts.add(sort);
  return sorts.size > 1;
}

function placeIn({ inside }: SortTree, place: string): SortTree {
  const known = inside.get(place);
  if (known !== undefined) return known;
  const tree = emptyTree();
  inside.set(place, tree);
  return tree;
}

/** Adds a value to a shape; true if that then has two sorts at one place. */
function adds(shape: SortTree, value: Value): boolean {
  const sort = sortOf(value);
  if (sort === "model") return false;
  if (addsSort(shape, sort)) return true;
  if (typeof value !== "object" || value.kind === "model") return false;
  const add = (place: string, inner: Value): boolean => adds(placeIn(shape, place), inner);
  switch (value.kind) {
    case "set":
      return value.elements.some((e) => add("element", e));
    case "tuple":
      return (
        (value.elements.length > 0 && add("key", 1)) ||
        value.elements.some((e, i) => add(`value ${i + 1}`, e)) ||
        hasOverlappingPlaces(shape)
      );
    case "record":
      return (
        value.fields.some((f) => add("key", f)) ||
        value.fields.some((f, i) => add(`value ${f}`, value.values[i])) ||
        hasOverlappingPlaces(shape)
      );
    case "function":
      return (
        value.keys.some((k, i) => add("key", k) || add(placeOfKey(k), value.values[i])) || hasOverlappingPlaces(shape)
      );
  }
}

/** Whether the comparison fails; under NOTE(every-order), whether it may in some order. There `strictCompare` would also
 *  reject `<<"count", 1>>` and `<<"name", "a">>`, and a circuit would trap every state that has both. */
function refuses(a: Value, b: Value): boolean {
  if (everyOrder.isOn && failsInSomeOrder(a, b, false)) return true;
  try {
    inEveryOrder(false, () => strictCompare(a, b));
    return false;
  } catch (error) {
    if (error instanceof KindMismatch) return true;
    throw error;
  }
}
