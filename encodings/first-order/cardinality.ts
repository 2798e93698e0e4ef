// Encodes the cardinality of a lifted set as an SMT-LIB integer term. That is possible if the set has a cover (see
// `LiftedSet`), if its constructor knows its `size`, or as a sum of ones.
import { all, any, choose, type Formula, not } from "./formula.ts";
import { type Branch, type LiftedSet, notEncodable, restricted, same } from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";
import { sumOver } from "./sum-over.ts";

/** Returns the number of elements of a finite set. Throws NotLifted if none of these applies. */
export function cardinality(set: LiftedSet, vocabulary: Vocabulary): Formula {
  const cover = set.cover?.();
  if (cover !== undefined) return count(cover);
  const size = set.isFinite === true ? (set.size?.() ?? sumOver(set, () => "1", vocabulary)) : null;
  return size ?? notEncodable("the cardinality of an unbounded set is needed");
}

/** Builds the `size` method of `set`, which differs from `base` only in elements of `change`, as `base \union change`
 *  does. */
export const sizeAfter = (base: LiftedSet, change: LiftedSet, set: LiftedSet) => (): Formula | undefined => {
  const cover = change.cover?.();
  const size = base.size?.();
  if (cover === undefined || size === undefined) return undefined;
  const countIn = (whole: LiftedSet): Formula => count(restricted(cover, (x) => whole.has(x)) ?? []);
  return `(+ ${size} (- ${countIn(set)} ${countIn(base)}))`;
};

/** Returns the number of distinct elements of a cover. A value is compared only where it is an element. */
function count(cover: readonly Branch[]): Formula {
  const summands = cover.map(({ when, value }, i) => {
    const repeats = cover.slice(0, i).map((earlier) => all([earlier.when, same(value, earlier.value)]));
    return choose(all([when, not(any(repeats))]), "1", "0");
  });
  const certain = summands.filter((term) => term === "1").length;
  const conditional = summands.filter((term) => term !== "1" && term !== "0");
  return conditional.length === 0 ? String(certain) : `(+ ${certain} ${conditional.join(" ")})`;
}
