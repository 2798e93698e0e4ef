// The first-order encoding of `SUBSET S`. First-order logic cannot quantify over
// subsets, so a quantifier is expanded if S is small, and a choice becomes a fresh membership predicate.
import { family } from "./family.ts";
import { all, any, choose, type Formula, yes } from "./formula.ts";
import {
  type Branch,
  type Code,
  type Lifted,
  type LiftedSet,
  listed,
  notEncodable,
  restricted,
  setOf,
  unlessNotLifted,
} from "./lifted.ts";
import { filtered, image, subsets, union } from "./sets.ts";
import type { Vocabulary } from "./sorts.ts";

/** The largest set whose subsets are enumerated. */
const maxExpanded = 8;

/** Returns `SUBSET set`. */
export function powerset(set: LiftedSet, vocabulary: Vocabulary): LiftedSet {
  vocabulary.open.universeOf(set); // a count that is compared with N is then taken to be about `1..N`
  const arbitrary: LiftedSet["arbitrary"] = (parameters) => arbitrarySubset(set, parameters, vocabulary);
  const cover = (): readonly Branch[] | undefined => {
    const elements = set.cover?.();
    if (elements === undefined || elements.length > maxExpanded) return undefined;
    const lists = elements.reduce<(readonly Branch[])[]>(
      (found, element) => found.flatMap((list) => [list, [...list, element]]),
      [[]],
    );
    return lists.map((list) => ({
      when: all(list.map(({ when }) => when)),
      value: listed(
        list.map(({ value }) => value),
        vocabulary.declare,
      ),
    }));
  };
  const whole = subsets(set, vocabulary.declare);
  const passing = (check: (value: Lifted) => Formula): readonly Branch[] =>
    restricted(cover(), check) ??
    notEncodable("a quantifier or a function ranges over all subsets of a set that is large or may grow");
  const some: LiftedSet["some"] = (check) => any(passing(check).map(({ when }) => when));
  return {
    ...whole,
    isFinite: set.isFinite === true,
    cover,
    some,
    sample: (check) => (cover() === undefined ? whole.sample(check) : some(check)),
    choose: (check, { oneOf }) => oneOf(passing(check).map(({ when, value }) => ({ when, value: () => value }))),
    arbitrary,
    pick: (check) => check(arbitrary([])([])),
    code() {
      const elements = set.cover?.() ?? notEncodable("a set has elements that are sets of unbounded size");
      return { sorts: elements.map(() => "Bool"), of: (v) => elements.map(({ value }) => setOf(v).has(value)) };
    },
  };
}

/** Returns an arbitrary subset that depends on arguments of the sorts `parameters`. A subset of a union is chosen as a
 *  union of subsets, and a subset of an image as the image of a subset. That gives each kind of message a predicate of
 *  its own, for which Z3 finds triggers. */
function arbitrarySubset(
  set: LiftedSet,
  parameters: readonly string[],
  vocabulary: Vocabulary,
): (args: readonly Formula[]) => LiftedSet {
  const { parts, imageOf } = set;
  const { declare } = vocabulary;
  if (imageOf !== undefined) {
    const chosen = arbitrarySubset(imageOf.domain, parameters, vocabulary);
    return (args) => image([chosen(args)], ([x]) => imageOf.at(x));
  }
  if (parts !== undefined) {
    const [a, b] = parts.map((part) => arbitrarySubset(part, parameters, vocabulary));
    return (args) => union(a(args), b(args), declare);
  }
  const code = codeOf(set);
  const chosen = code === null ? family(set, parameters, vocabulary) : predicate(set, code, parameters, vocabulary);
  const isFinite = set.isFinite === true || vocabulary.choosesFiniteSets;
  const otherElements = declare(parameters, "Int");
  return (args) => {
    const subset = chosen(args);
    // all that is known of the size is whether it is 0
    const size = (): Formula =>
      choose(
        subset.some(() => yes),
        `(+ 1 (abs ${otherElements(args)}))`,
        "0",
      );
    return { ...subset, arbitrary: set.arbitrary, isFinite, size };
  };
}

/** Returns the encoding of the elements as terms; null if there is none, or if the set cannot be quantified over. */
const codeOf = (set: LiftedSet): Code | null =>
  unlessNotLifted(() => {
    set.some(() => yes);
    return set.code();
  });

type Subset = (args: readonly Formula[]) => LiftedSet;

/** Chooses a subset by an uninterpreted predicate over the terms that encode the elements. */
function predicate(set: LiftedSet, code: Code, parameters: readonly string[], { declare }: Vocabulary): Subset {
  const has = declare([...parameters, ...code.sorts], "Bool");
  return (args) => filtered(set, (v) => has([...args, ...code.of(v)]));
}
