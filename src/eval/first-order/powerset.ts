import { all, any, choose, type Formula, yes } from "./formula.ts";
import { type Code, type Lifted, type LiftedSet, listed, notEncodable, NotLifted, same, setOf } from "./lifted.ts";
import { setFromTests, filtered, image, subsets, union } from "./sets.ts";
import type { Vocabulary } from "./sorts.ts";

/** A quantifier over the subsets of a larger set is not expanded. */
const maxExpanded = 8;

/** Returns `SUBSET set` for a vocabulary with arithmetic. */
export function powerset(set: LiftedSet, vocabulary: Vocabulary): LiftedSet {
  const arbitrary: LiftedSet["arbitrary"] = (parameters) => arbitrarySubset(set, parameters, vocabulary);
  const cover = (): readonly Lifted[] | undefined => {
    const elements = set.cover?.();
    if (elements === undefined || elements.length > maxExpanded) return undefined;
    const lists = elements.reduce<(readonly Lifted[])[]>((found, v) => found.flatMap((l) => [l, [...l, v]]), [[]]);
    return lists.map((list) => listed(list, vocabulary.declare));
  };
  const whole = subsets(set, vocabulary.declare);
  const some: LiftedSet["some"] = (check) => {
    const sets = cover() ?? notEncodable("a quantifier ranges over all subsets of a large set");
    return any(sets.map((subset) => all([whole.has(subset), check(subset)])));
  };
  return {
    ...whole,
    isFinite: set.isFinite === true,
    cover,
    some,
    sample: (check) => (cover() === undefined ? whole.sample(check) : some(check)),
    arbitrary,
    pick: (check) => check(arbitrary([])([])),
    code() {
      const elements = set.cover?.() ?? notEncodable("a set has elements that are sets of unbounded size");
      return { sorts: elements.map(() => "Bool"), of: (v) => elements.map((x) => setOf(v).has(x)) };
    },
  };
}

/** A subset of a union is a union of subsets, and a subset of an image is the image of a subset. With one predicate for
 *  each kind of message, Z3 finds its triggers. */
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
  const others = declare(parameters, "Int");
  return (args) => {
    const subset = chosen(args);
    const size = (): Formula =>
      choose(
        subset.some(() => yes),
        `(+ 1 (abs ${others(args)}))`,
        "0",
      );
    return { ...subset, arbitrary: set.arbitrary, isFinite, size };
  };
}

function codeOf(set: LiftedSet): Code | null {
  try {
    set.some(() => yes);
    return set.code();
  } catch (error) {
    if (error instanceof NotLifted) return null;
    throw error;
  }
}

type Subset = (args: readonly Formula[]) => LiftedSet;

function predicate(set: LiftedSet, code: Code, parameters: readonly string[], { declare }: Vocabulary): Subset {
  const has = declare([...parameters, ...code.sorts], "Bool");
  return (args) => filtered(set, (v) => has([...args, ...code.of(v)]));
}

/** Elements that no terms identify, such as messages that carry sequences, are indexed by an uninterpreted sort. */
function family(set: LiftedSet, parameters: readonly string[], vocabulary: Vocabulary): Subset {
  const indexed = [...parameters, vocabulary.indexSort()];
  const [isUsed, element] = [vocabulary.declare(indexed, "Bool"), set.arbitrary(indexed)];
  return (args) => {
    const some: LiftedSet["some"] = (check) =>
      vocabulary.exists(vocabulary.indexSort(), (k) => {
        const value = element([...args, k]);
        return all([isUsed([...args, k]), set.has(value), check(value)]);
      });
    return setFromTests({ some, has: (v) => all([set.has(v), some((x) => same(x, v))]) });
  };
}
