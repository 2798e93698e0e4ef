// The first-order encoding of sequences of unbounded length: an integer term for the length, and a function from index
// terms to items.
import { all, any, type Formula, not } from "./formula.ts";
import { atMost, integer, integerOf, interval } from "./integers.ts";
import {
  cases,
  each,
  foreignMember,
  functionOf,
  type Lifted,
  type LiftedFunction,
  type LiftedSet,
  notEncodable,
  nothing,
  scalarTerm,
  type Single,
  termOf,
  test,
  withKeys,
} from "./lifted.ts";
import { setFromTests } from "./sets.ts";
import type { Vocabulary } from "./sorts.ts";

/** A sequence of any length. `at` is meaningless outside `1..length`. */
export interface Sequence {
  readonly length: Formula;
  at(index: Formula): Lifted;
}

/** Returns the term for the length. Throws NotLifted unless the domain is known to be `1..n`. */
function lengthOf(v: Single): Formula {
  if (v === nothing) return "0";
  const f = functionOf(v);
  if (f?.keys?.every((key, i) => key === i + 1) === true) return String(f.keys.length);
  return f?.domain.length ?? notEncodable("a value may not be a sequence");
}

/** Returns the length and items of a value. Throws NotLifted unless it is a sequence by construction. */
export const sequenceOf = (value: Lifted): Sequence => ({
  length: termOf(value, lengthOf),
  at: (index) => each(value, (v) => functionOf(v)?.at(integer(index)) ?? nothing),
});

/** Returns the sequence as a function value. Precondition: the length is not negative wherever the value is used. */
export const sequence = (vocabulary: Vocabulary, { length, at }: Sequence): LiftedFunction => ({
  kind: "function",
  keys: null,
  domain: { ...interval(vocabulary, "1", length), length },
  at: (key) => at(integerOf(key)),
});

/** Returns `a \o b`. */
export function concatenation(a: Sequence, b: Sequence): Sequence {
  if (a.length === "0" || b.length === "0") return a.length === "0" ? b : a;
  return {
    length: `(+ ${a.length} ${b.length})`,
    at: (i) =>
      cases([
        { when: atMost(i, a.length), value: a.at(i) },
        { when: not(atMost(i, a.length)), value: b.at(`(- ${i} ${a.length})`) },
      ]),
  };
}

/** Returns `Seq(set)`. */
export function sequences(vocabulary: Vocabulary, set: LiftedSet): LiftedSet {
  const has: LiftedSet["has"] = (value) =>
    test(value, (v) => {
      const f = functionOf(v);
      if (f === null) return foreignMember(v);
      return all([atMost("0", lengthOf(v)), not(f.domain.some((i) => not(set.has(f.at(i)))))]);
    });
  const arbitrary: LiftedSet["arbitrary"] = (parameters) => {
    const length = vocabulary.declare(parameters, "Int");
    const item = set.arbitrary([...parameters, "Int"]);
    let isAssumed = false;
    const assumeFirstOccurrences = (): void => {
      if (!isAssumed) assumeOfScalars(vocabulary, parameters, item);
      isAssumed = true;
    };
    return (args) => ({
      ...sequence(vocabulary, { length: `(abs ${length(args)})`, at: (i) => item([...args, i]) }),
      assumeFirstOccurrences,
    });
  };
  const sample: LiftedSet["sample"] = (check) =>
    any([check(withKeys([], [])), set.sample((item) => check(withKeys([1], [item])))]);
  return withExactPick(
    setFromTests({ has, arbitrary, sample, some: () => notEncodable("a quantifier ranges over all sequences") }),
  );
}

/** Adds the axiom that each item has a first occurrence, if the items are scalars. */
function assumeOfScalars(
  vocabulary: Vocabulary,
  parameters: readonly string[],
  item: (args: readonly Formula[]) => Lifted,
): void {
  const sample = scalarTerm(item([...parameters.map((sort) => vocabulary.declare([], sort)([])), "0"]));
  if (sample === undefined) return;
  const termAt = (args: readonly Formula[]): Formula =>
    scalarTerm(item(args))?.term ?? notEncodable("an item is no scalar");
  vocabulary.auxiliaries.firstOccurrences(parameters, sample.sort, termAt);
}

/** Returns the set with a `pick` that tests membership, since `arbitrary` may yield integers outside their range. */
export const withExactPick = (set: LiftedSet): LiftedSet => ({
  ...set,
  pick(check) {
    const value = set.arbitrary([])([]);
    return all([set.has(value), check(value)]);
  },
});
