// Constructors of lifted sets: union, filter, image, product, powerset and function set. A lifted set does not list its
// elements. It has methods that build the formulas for membership and quantification; `LiftedSet` documents them.
import { compareValues, equalValues, type Value } from "../../src/core/value/index.ts";
import { all, any, type Formula, no, not, yes } from "./formula.ts";
import {
  allUntilFalse,
  type Branch,
  cases,
  type Code,
  coverOf,
  type Declare,
  each,
  foreignMember,
  functionOf,
  ground,
  integerTerm,
  type Lifted,
  type LiftedSet,
  listed,
  notEncodable,
  nothing,
  restricted,
  same,
  sameKeys,
  setOf,
  type Single,
  termOf,
  test,
  unlessNotLifted,
  within,
  withKeys,
} from "./lifted.ts";
import { summandsOf } from "./set-of-cases.ts";

type Check = (value: Lifted) => Formula;

/** The largest cover that `mapped` lists, since counting its elements takes quadratic time. */
const maxCover = 128;

/** Builds a set from its membership test and its quantifier. Its other operations have defaults, or throw NotLifted. */
export function setFromTests(set: Pick<LiftedSet, "has" | "some"> & Partial<LiftedSet>): LiftedSet {
  return {
    kind: "set",
    pick: set.some,
    sample: set.some,
    choose: () => notEncodable("CHOOSE ranges over a set that cannot be quantified over"),
    arbitrary: () => notEncodable("a value is chosen from a set that depends on the state"),
    code: () => notEncodable("a set has elements that cannot be encoded as first-order terms"),
    ...set,
  };
}

/** Returns `a \union b`. */
export const union = (a: LiftedSet, b: LiftedSet, declare: Declare): LiftedSet => ({
  kind: "set",
  cover: () => coverOf([a, b]),
  summands: () => [a, b].flatMap(summandsOf),
  isFinite: a.isFinite === true && b.isFinite === true,
  has: (v) => any([a.has(v), b.has(v)]),
  some: (check) => any([a.some(check), b.some(check)]),
  pick: (check) => any([a.pick(check), b.pick(check)]),
  sample: (check) => any([a.sample(check), b.sample(check)]),
  choose: (check, chooser) =>
    chooser.oneOf([a, b].map((set) => ({ when: set.some(check), value: () => set.choose(check, chooser) }))),
  arbitrary(parameters) {
    const isLeft = declare(parameters, "Bool");
    const left = a.arbitrary(parameters);
    const right = b.arbitrary(parameters);
    return (args) =>
      cases([
        { when: isLeft(args), value: left(args) },
        { when: not(isLeft(args)), value: right(args) },
      ]);
  },
  code() {
    const [left, right] = [a.code(), b.code()];
    return {
      sorts: ["Bool", ...left.sorts, ...right.sorts],
      of: (v) => [a.has(v), ...left.of(v), ...right.of(v)],
    };
  },
});

/** Returns the conjunction of two checks. The second is skipped if the first is false: a recursion over ever smaller
 *  sets ends only if removed elements are skipped. */
const both =
  (first: Check, second: Check): Check =>
  (v) => {
    const passes = first(v);
    return passes === no ? no : all([passes, second(v)]);
  };

/** Returns `{x \in set : passes(x)}`. */
export function filtered(set: LiftedSet, passes: Check): LiftedSet {
  const among = (check: Check): Check => both(passes, check);
  return setFromTests({
    cover: () => restricted(set.cover?.(), passes),
    summands: () => summandsOf(set).map((summand) => ({ ...summand, keeps: both(summand.keeps, passes) })),
    isFinite: set.isFinite === true,
    has: (v) => all([set.has(v), passes(v)]),
    some: (check) => set.some(among(check)),
    pick: (check) => set.pick(among(check)),
    sample: (check) => set.sample(among(check)),
    choose: (check, chooser) => set.choose(among(check), chooser),
    code: () => set.code(),
  });
}

/** Returns `{f(x, y) : x \in S, y \in T}` for these sets. */
export function mapped(sets: readonly LiftedSet[], f: (values: readonly Lifted[]) => Lifted): LiftedSet {
  const quantifier =
    (by: "some" | "pick" | "sample") =>
    (check: Check, known: readonly Lifted[] = []): Formula => {
      const visit = (values: readonly Lifted[]): Formula =>
        values.length === sets.length ? check(f(values)) : sets[values.length][by]((v) => visit([...values, v]));
      return visit(known);
    };
  return setFromTests({
    isFinite: sets.every((set) => set.isFinite === true),
    cover() {
      let rows: readonly (readonly Branch[])[] = [[]];
      for (const cover of sets.map((set) => set.cover?.())) {
        if (cover === undefined || rows.length * cover.length > maxCover) return undefined;
        rows = rows.flatMap((row) => cover.map((v) => [...row, v]));
      }
      return rows.map((row) => ({ when: all(row.map(({ when }) => when)), value: f(row.map(({ value }) => value)) }));
    },
    choose(check, chooser) {
      // each argument is chosen so that the later ones can still pass
      const values: Lifted[] = [];
      for (const set of sets) {
        const value = set.choose((v) => quantifier("some")(check, [...values, v]), chooser);
        if (value === nothing) return nothing;
        values.push(value);
      }
      return f(values);
    },
    has: (v) => quantifier("some")((e) => same(e, v)),
    some: quantifier("some"),
    pick: quantifier("pick"),
    sample: quantifier("sample"),
  });
}

/** Like `mapped`, but elements and subsets can also be chosen from the result, as the images of elements and subsets of
 *  the domain. So it can be the type of a variable. */
export function image(sets: readonly LiftedSet[], f: (values: readonly Lifted[]) => Lifted): LiftedSet {
  const keys = sets.map((_, i) => i + 1);
  const domain = sets.length === 1 ? sets[0] : product(keys, sets);
  const at = (x: Lifted): Lifted =>
    f(sets.length === 1 ? [x] : keys.map((key) => each(x, (v) => functionOf(v)?.at(ground(key)) ?? nothing)));
  const set = mapped(sets, f);
  let key: Value | null | undefined; // the result of `fieldOfArgument`, computed on demand
  return {
    ...set,
    // if a field holds the argument, as in most messages, membership needs no quantifier
    has: (value) =>
      test(value, (v) => {
        if (key === undefined) key = fieldOfArgument(domain, at);
        const record = functionOf(v);
        const argumentKey = key;
        if (argumentKey === null || record?.keys?.some((k) => equalValues(k, argumentKey)) !== true) return set.has(v);
        const x = record.at(ground(argumentKey));
        const isInDomain = domain.has(x);
        return isInDomain === "false" ? isInDomain : all([isInDomain, same(at(x), v)]);
      }),
    imageOf: { domain, at },
    arbitrary(parameters) {
      const chosen = domain.arbitrary(parameters);
      return (args) => at(chosen(args));
    },
  };
}

/** Returns a key with `at(x)[key] = x` for each x in the domain; null if none is found. */
function fieldOfArgument(domain: LiftedSet, at: (x: Lifted) => Lifted): Value | null {
  return unlessNotLifted(() => {
    const x = domain.arbitrary([])([]);
    const isScalar = x.kind === "integer" || (x.kind === "element" && x.members === null);
    const result = isScalar ? at(x) : x;
    if (!isScalar || result.kind !== "function") return null;
    return result.keys?.find((key) => result.at(ground(key)) === x) ?? null;
  });
}

/** Returns the set of all tuples or records that have an element of each set under the corresponding key. */
export function product(keys: readonly Value[], sets: readonly LiftedSet[]): LiftedSet {
  const tuples = mapped(sets, (values) => withKeys(keys, values));
  const part = (value: Lifted, i: number): Lifted => each(value, (v) => functionOf(v)?.at(ground(keys[i])) ?? nothing);
  const sortedKeys = keys.toSorted(compareValues);
  const order = sortedKeys.map((key) => keys.indexOf(key));
  const keySet = listed(keys.map(ground), null);
  return {
    ...tuples,
    has: (value) =>
      test(value, (v) => {
        const f = functionOf(v);
        if (f === null) return foreignMember(v);
        if (f.keys === null) return all([same(f.domain, keySet), ...sets.map((set, i) => set.has(part(v, i)))]);
        return sameKeys(f.keys, sortedKeys) ? allUntilFalse(order, (i) => sets[i].has(part(v, i))) : no;
      }),
    arbitrary(parameters) {
      const parts = sets.map((set) => set.arbitrary(parameters));
      return (args) =>
        withKeys(
          keys,
          parts.map((p) => p(args)),
        );
    },
    code() {
      const codes = sets.map((set) => set.code());
      return { sorts: codes.flatMap((c) => c.sorts), of: (v) => codes.flatMap((c, i) => c.of(part(v, i))) };
    },
  };
}

/** Returns `SUBSET set`. */
export function subsets(set: LiftedSet, declare: Declare): LiftedSet {
  const arbitrary: LiftedSet["arbitrary"] = (parameters) => {
    const { sorts, of } = set.code();
    const has = declare([...parameters, ...sorts], "Bool");
    return (args) => filtered(set, (v) => has([...args, ...of(v)]));
  };
  return setFromTests({
    has: (value) => test(value, (v) => within(setOf(v), set)),
    some: () => notEncodable("a quantifier ranges over all subsets of a set"),
    pick: (check) => check(arbitrary([])([])),
    sample: (check) => any([check(listed([], null)), check(set), set.some((v) => check(listed([v], null)))]),
    arbitrary,
  });
}

/** Returns `[domain -> range]`. */
export function functions(domain: LiftedSet, range: LiftedSet): LiftedSet {
  const arbitrary: LiftedSet["arbitrary"] = (parameters) => {
    const { sorts, of } = unlessNotLifted(() => domain.code()) ?? scalarCode(domain) ?? domain.code();
    const value = range.arbitrary([...parameters, ...sorts]);
    return (args) => ({ kind: "function", domain, keys: null, at: (key) => value([...args, ...of(key)]) });
  };
  return setFromTests({
    has: (value) =>
      test(value, (v) => {
        const f = functionOf(v);
        return f === null
          ? foreignMember(v)
          : all([same(f.domain, domain), not(f.domain.some((key) => not(range.has(f.at(key)))))]);
      }),
    some: () => notEncodable("a quantifier ranges over a set of functions"),
    pick: (check) => check(arbitrary([])([])),
    sample: (check) => range.sample((value) => check({ kind: "function", domain, keys: null, at: () => value })),
    arbitrary,
  });
}

/** Returns the encoding of a computed set, such as `{m.round : m \in received}`, by the terms of its elements. Null unless
 *  they are all integers, or all elements of one parameter set. */
function scalarCode(set: LiftedSet): Code | null {
  const scalarOf = (v: Single): { readonly sort: string; readonly term: Formula } | null => {
    const term = integerTerm(v);
    return term !== null ? { sort: "Int", term } : v.kind === "element" && v.members === null ? v : null;
  };
  const sorts = new Set<string | undefined>();
  set.some((value) =>
    test(value, (v) => {
      sorts.add(scalarOf(v)?.sort);
      return no;
    }),
  );
  const [sort] = sorts;
  if (sorts.size !== 1 || sort === undefined) return null;
  const termOfKey = (v: Single): Formula => {
    const scalar = scalarOf(v);
    return scalar?.sort === sort ? scalar.term : notEncodable("values of different kinds are compared");
  };
  return { sorts: [sort], of: (value) => [termOf(value, termOfKey)] };
}

/** Returns `UNION sets`. */
export const bigUnion = (sets: LiftedSet): LiftedSet =>
  setFromTests({
    isFinite:
      sets.isFinite === true && unlessNotLifted(() => sets.some((set) => (setOf(set).isFinite ? no : yes))) === no,
    has: (v) => sets.some((set) => setOf(set).has(v)),
    some: (check) => sets.some((set) => setOf(set).some(check)),
    pick: (check) => sets[sets.cover?.() === undefined ? "pick" : "some"]((set) => setOf(set).pick(check)),
    sample: (check) => sets.sample((set) => setOf(set).sample(check)),
    choose(check, chooser) {
      const chosen = sets.choose((set) => setOf(set).some(check), chooser);
      return chosen === nothing ? nothing : setOf(chosen).choose(check, chooser);
    },
  });
