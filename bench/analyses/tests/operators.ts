// The strict operators of Quint that the benchmark's specs use, and wrong versions of them.
import {
  apply,
  elementsOf,
  equal,
  fail,
  fieldsOf,
  has,
  itemsOf,
  keyOf,
  list,
  map,
  type Operator,
  pairOf,
  pairsOf,
  record,
  set,
  type Value,
} from "./values.ts";

const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, i) => from + i);
const product = <T>(factors: readonly (readonly T[])[]): T[][] =>
  factors.reduce<T[][]>((tuples, factor) => tuples.flatMap((tuple) => factor.map((x) => [...tuple, x])), [[]]);
const onIntegers =
  (f: (a: number, b: number) => Value): Operator =>
  (a, b) =>
    f(Number(a), Number(b));
const get: Operator = (m, key) => pairsOf(m).get(keyOf(key))?.[1] ?? fail();
const put: Operator = (m, key, x) => map([...pairsOf(m).values(), [key, x]]);

export const operators: Readonly<Record<string, Operator>> = {
  eq: equal,
  neq: (a, b) => !equal(a, b),
  not: (a) => !a,
  iff: equal,

  iadd: onIntegers((a, b) => a + b),
  isub: onIntegers((a, b) => a - b),
  imul: onIntegers((a, b) => a * b),
  idiv: onIntegers((a, b) => Math.trunc(a / b)),
  imod: onIntegers((a, b) => a % b),
  ipow: onIntegers((a, b) => a ** b),
  iuminus: onIntegers((a) => -a),
  ilt: onIntegers((a, b) => a < b),
  ilte: onIntegers((a, b) => a <= b),
  igt: onIntegers((a, b) => a > b),
  igte: onIntegers((a, b) => a >= b),

  Rec: (...args) => record(Object.fromEntries(range(0, args.length / 2).map((i) => args.slice(2 * i, 2 * i + 2)))),
  variant: (tag, value) => record({ tag, value }),
  field: (r, name) => fieldsOf(r)[String(name)] ?? fail(),
  with: (r, name, x) => record({ ...fieldsOf(r), [String(name)]: x }),
  Tup: (...items) => list(items),
  item: (tuple, i) => itemsOf(tuple)[Number(i) - 1] ?? fail(),

  Set: (...items) => set(items),
  to: onIntegers((a, b) => set(range(a, b + 1))),
  in: (x, s) => has(s, x),
  contains: has,
  size: (s) => elementsOf(s).length,
  union: (a, b) => set([...elementsOf(a), ...elementsOf(b)]),
  intersect: (a, b) => set(elementsOf(a).filter((x) => has(b, x))),
  exclude: (a, b) => set(elementsOf(a).filter((x) => !has(b, x))),
  subseteq: (a, b) => elementsOf(a).every((x) => has(b, x)),
  flatten: (s) => set(elementsOf(s).flatMap(elementsOf)),
  powerset: (s) => set(product(elementsOf(s).map((x) => [[], [x]])).map((parts) => set(parts.flat()))),
  tuples: (...sets) => set(product(sets.map(elementsOf)).map(list)),
  exists: (s, f) => elementsOf(s).some((x) => apply(f, x)),
  forall: (s, f) => elementsOf(s).every((x) => apply(f, x)),
  filter: (s, f) => set(elementsOf(s).filter((x) => apply(f, x))),
  map: (s, f) => set(elementsOf(s).map((x) => apply(f, x))),
  fold: (s, start, f) => elementsOf(s).reduce((sum, x) => apply(f, sum, x), start),
  getOnlyElement: (s) => elementsOf(s)[0] ?? fail(),

  Map: (...pairs) => map(pairs.map(pairOf)),
  mapBy: (s, f) => map(elementsOf(s).map((x) => [x, apply(f, x)])),
  setToMap: (s) => map(elementsOf(s).map(pairOf)),
  setOfMaps: (a, b) => set(product(elementsOf(a).map((key) => elementsOf(b).map((x) => [key, x] as const))).map(map)),
  keys: (m) => set([...pairsOf(m).values()].map(([key]) => key)),
  get,
  put,
  set: (m, key, x) => (pairsOf(m).has(keyOf(key)) ? put(m, key, x) : fail()),
  setBy: (m, key, f) => put(m, key, apply(f, get(m, key))),

  List: (...items) => list(items),
  range: onIntegers((a, b) => list(range(a, b))),
  append: (l, x) => list([...itemsOf(l), x]),
  concat: (a, b) => list([...itemsOf(a), ...itemsOf(b)]),
  head: (l) => itemsOf(l)[0] ?? fail(),
  tail: (l) => list(itemsOf(l).slice(1)),
  length: (l) => itemsOf(l).length,
  nth: (l, i) => itemsOf(l)[Number(i)] ?? fail(),
  indices: (l) => set(range(0, itemsOf(l).length)),
  slice: (l, from, to) => list(itemsOf(l).slice(Number(from), Number(to))),
  replaceAt: (l, i, x) => (Number(i) in itemsOf(l) ? list(itemsOf(l).with(Number(i), x)) : fail()),
  select: (l, f) => list(itemsOf(l).filter((x) => apply(f, x))),
  foldl: (l, start, f) => itemsOf(l).reduce((sum, x) => apply(f, sum, x), start),
};

const first: Operator = (a) => a;
const second: Operator = (_, b) => b;
const always: Operator = () => true;
const never: Operator = () => false;

/** Each fault gives one mutant for each use of its operator. */
export const faults: Readonly<Partial<Record<string, readonly Operator[]>>> = {
  eq: [always, never],
  neq: [always, never],
  in: [always, never],
  contains: [always, never],
  subseteq: [always, equal],
  not: [first],
  ilt: [operators.ilte, always, never],
  ilte: [operators.ilt, equal, always],
  igt: [operators.igte, always, never],
  igte: [operators.igt, equal, always],
  iadd: [operators.isub, first, second],
  isub: [operators.iadd, first],
  imul: [operators.iadd],
  idiv: [first],
  imod: [first],
  union: [first, second],
  exclude: [first, () => set([])],
  intersect: [first],
  filter: [first],
  select: [first],
  exists: [operators.forall],
  forall: [operators.exists],
  set: [first],
  put: [first, (_, key, x) => map([[key, x]])],
  setBy: [first],
  with: [first],
  tail: [first],
  concat: [first, second],
  append: [first, (l, x) => list([x, ...itemsOf(l)])],
  head: [(l) => itemsOf(l).at(-1) ?? fail()],
};
