// The first-order encoding of bags, which are functions to positive integers, and of their type.
import { functionOnFamily } from "./family.ts";
import { all, any, choose, type Formula, no, not } from "./formula.ts";
import { atMost, integer, integerOf, isInteger } from "./integers.ts";
import {
  cases,
  each,
  foreignMember,
  functionOf,
  type Lifted,
  type LiftedFunction,
  type LiftedSet,
  listed,
  notEncodable,
  nothing,
  setOf,
  type Single,
  termOf,
  test,
  unlessNotLifted,
  within,
  withKeys,
} from "./lifted.ts";
import { powerset } from "./powerset.ts";
import { withExactPick } from "./sequences.ts";
import { filtered, setFromTests, union } from "./sets.ts";
import type { Vocabulary } from "./sorts.ts";

const bagOf = (v: Single): LiftedFunction => functionOf(v) ?? notEncodable("a bag is not a function");

/** Returns `IsABag(value)`. Throws NotLifted unless the value is a function. */
export const isBag = (value: Lifted): Formula =>
  test(value, (v) => {
    if (v === nothing) return no;
    const { domain, at } = bagOf(v);
    return not(domain.some((key) => any([not(isInteger(at(key))), atMost(integerOf(at(key)), "0")])));
  });

/** Returns `BagToSet(bag)`. */
export const bagToSet = (bag: Lifted): Lifted => each(bag, (v) => (v === nothing ? nothing : bagOf(v).domain));

/** Returns `CopiesIn(key, bag)` as a term. It is exact for any function to integers. */
export const copiesIn = (key: Lifted, bag: Lifted): Formula =>
  termOf(bag, (v) => {
    const isIn = v === nothing ? no : bagOf(v).domain.has(key);
    return isIn === no ? "0" : choose(isIn, integerOf(bagOf(v).at(key)), "0");
  });

/** Returns `a (+) b` or `a (-) b`. It is exact for any functions to integers. */
export function combinedBags(operator: "+" | "-", a: Lifted, b: Lifted, { declare }: Vocabulary): Lifted {
  const combined = (f: LiftedFunction, g: LiftedFunction): Lifted => {
    g.domain.sample((key) => f.domain.has(key)); // throws unless the keys can be compared
    const copies = (key: Lifted): Formula => `(${operator} ${copiesIn(key, f)} ${copiesIn(key, g)})`;
    const domain =
      operator === "+" ? union(f.domain, g.domain, declare) : filtered(f.domain, (key) => atMost("1", copies(key)));
    return { kind: "function", keys: null, domain, at: (key) => integer(copies(key)) };
  };
  return each(a, (f) => each(b, (g) => (f === nothing || g === nothing ? nothing : combined(bagOf(f), bagOf(g)))));
}

/** Returns `UNION {[d -> range] : d \in SUBSET keys}`. */
export function partialFunctions(keys: LiftedSet, range: LiftedSet, vocabulary: Vocabulary): LiftedSet {
  const set = setFromTests({
    has: (value) =>
      test(value, (v) => {
        const f = functionOf(v);
        if (f === null) return foreignMember(v);
        return all([within(f.domain, keys), not(f.domain.some((key) => not(range.has(f.at(key)))))]);
      }),
    some: () => notEncodable("a quantifier ranges over a set of functions"),
    sample: (check) =>
      any([check(withKeys([], [])), keys.sample((key) => range.sample((value) => check(singleton(key, value))))]),
    arbitrary: (parameters) => arbitraryFunction(keys, range, parameters, vocabulary),
  });
  return withExactPick(set);
}

const singleton = (key: Lifted, value: Lifted): Lifted => ({
  kind: "function",
  keys: null,
  domain: listed([key], null),
  at: () => value,
});

/** Returns an arbitrary function from a subset of `keys` that depends on arguments of the sorts `parameters`. If no terms
 *  identify the keys, each part of a union gets a function of its own. A key of both parts belongs to the first. */
function arbitraryFunction(
  keys: LiftedSet,
  range: LiftedSet,
  parameters: readonly string[],
  vocabulary: Vocabulary,
): (args: readonly Formula[]) => LiftedFunction {
  const code = unlessNotLifted(() => keys.code());
  if (code !== null) {
    const domains = powerset(keys, vocabulary).arbitrary(parameters);
    const value = range.arbitrary([...parameters, ...code.sorts]);
    return (args) => ({
      kind: "function",
      domain: setOf(domains(args)),
      keys: null,
      at: (key) => value([...args, ...code.of(key)]),
    });
  }
  if (keys.parts === undefined) return functionOnFamily(keys, range, parameters, vocabulary);
  const [left, right] = keys.parts.map((part) => arbitraryFunction(part, range, parameters, vocabulary));
  return (args) => {
    const [f, g] = [left(args), right(args)];
    const at = (key: Single): Lifted => {
      const isLeft = f.domain.has(key);
      if (isLeft === no || g.domain.has(key) === no) return (isLeft === no ? g : f).at(key);
      return cases([
        { when: isLeft, value: f.at(key) },
        { when: not(isLeft), value: g.at(key) },
      ]);
    };
    const domain = union(f.domain, g.domain, vocabulary.declare);
    return { kind: "function", keys: null, domain, at: (key) => each(key, at) };
  };
}
