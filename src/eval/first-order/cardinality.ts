// Encodes the cardinality of a lifted set as an SMT-LIB integer term. That is possible if the set has a cover (a finite
// list of values that includes all its elements), or if its constructor knows its `size`.
import { all, any, choose, type Formula, not, yes } from "./formula.ts";
import { atMost } from "./integers.ts";
import { type Lifted, type LiftedSet, notEncodable, same } from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";

/** Returns the number of elements of a finite set. Throws NotLifted if it has neither a cover nor a `size`. */
export function cardinality(set: LiftedSet): Formula {
  const cover = set.cover?.();
  if (cover !== undefined) return countIn(set, cover);
  return (
    (set.isFinite === true ? set.size?.() : undefined) ?? notEncodable("the cardinality of an unbounded set is needed")
  );
}

/** Builds the `size` method of `set`, which differs from `base` only in elements of `change`, as `base \union change`
 *  does. */
export const sizeAfter = (base: LiftedSet, change: LiftedSet, set: LiftedSet) => (): Formula | undefined => {
  const cover = change.cover?.();
  const size = base.size?.();
  if (cover === undefined || size === undefined) return undefined;
  return `(+ ${size} (- ${countIn(set, cover)} ${countIn(base, cover)}))`;
};

/** Returns the number of integers in `low..high` that satisfy `passes`, as an uninterpreted function of `high`.
 *
 *  The recurrence `count(high) = count(high - 1) + (0 or 1)` is asserted only for this `high`. That is enough for a
 *  loop that advances by one, whereas a quantified axiom would make Z3 instantiate it forever. */
export function countInInterval(
  { low, high }: NonNullable<LiftedSet["bounds"]>,
  passes: (value: Lifted) => Formula,
  vocabulary: Vocabulary,
): Formula {
  const holds = (term: Formula): Formula => all([atMost(low, term), passes({ kind: "integer", term })]);
  const [countUpTo] = vocabulary.auxiliary("count", holds, [["Int"]], () => yes);
  const count = countUpTo([high]);
  const previousCount = countUpTo([`(- ${high} 1)`]);
  const recurrence = all([
    `(= ${count} (+ ${previousCount} ${choose(vocabulary.instance(high, holds), "1", "0")}))`,
    `(<= 0 ${previousCount} (- ${high} ${low}))`,
  ]);
  vocabulary.assume(choose(atMost(low, high), recurrence, `(= ${count} 0)`));
  return count;
}

/** The number of distinct values that are elements of the set. */
function countIn(set: LiftedSet, values: readonly Lifted[]): Formula {
  const isFirst = (x: Lifted, i: number): Formula => not(any(values.slice(0, i).map((y) => same(x, y))));
  const summands = values.map((x, i) => choose(all([set.has(x), isFirst(x, i)]), "1", "0"));
  const certain = summands.filter((term) => term === "1").length;
  const conditional = summands.filter((term) => term !== "1" && term !== "0");
  return conditional.length === 0 ? String(certain) : `(+ ${certain} ${conditional.join(" ")})`;
}
