import { all, any, choose, type Formula, not, yes } from "./formula.ts";
import { atMost } from "./integers.ts";
import { type Lifted, type LiftedSet, notEncodable, same } from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";

/** Returns the number of elements of a finite set that has a cover or a `size`. */
export function cardinality(set: LiftedSet): Formula {
  const cover = set.cover?.();
  if (cover !== undefined) return countIn(set, cover);
  return (
    (set.isFinite === true ? set.size?.() : undefined) ?? notEncodable("the cardinality of an unbounded set is needed")
  );
}

/** Returns the `size` of a set that differs from `base` only in elements of `change`. */
export const sizeAfter = (base: LiftedSet, change: LiftedSet, set: LiftedSet) => (): Formula | undefined => {
  const [cover, size] = [change.cover?.(), base.size?.()];
  if (cover === undefined || size === undefined) return undefined;
  return `(+ ${size} (- ${countIn(set, cover)} ${countIn(base, cover)}))`;
};

/** Returns the number of the integers in `low..high` that pass, as a function of `high`. Its recurrence is stated only
 *  at this bound, which serves a loop that advances by one and gives Z3 no endless chain of instances. */
export function countInInterval(
  { low, high }: NonNullable<LiftedSet["bounds"]>,
  passes: (value: Lifted) => Formula,
  vocabulary: Vocabulary,
): Formula {
  const holds = (term: Formula): Formula => all([atMost(low, term), passes({ kind: "integer", term })]);
  const [upTo] = vocabulary.auxiliary("count", holds, [["Int"]], () => yes);
  const [count, before] = [upTo([high]), upTo([`(- ${high} 1)`])];
  const step = all([
    `(= ${count} (+ ${before} ${choose(vocabulary.instance(high, holds), "1", "0")}))`,
    `(<= 0 ${before} (- ${high} ${low}))`,
  ]);
  vocabulary.assume(choose(atMost(low, high), step, `(= ${count} 0)`));
  return count;
}

/** The number of distinct values that are elements of the set. */
function countIn(set: LiftedSet, values: readonly Lifted[]): Formula {
  const isFirst = (x: Lifted, i: number): Formula => not(any(values.slice(0, i).map((y) => same(x, y))));
  const ones = values.map((x, i) => choose(all([set.has(x), isFirst(x, i)]), "1", "0"));
  const certain = ones.filter((term) => term === "1").length;
  const others = ones.filter((term) => term !== "1" && term !== "0");
  return others.length === 0 ? String(certain) : `(+ ${certain} ${others.join(" ")})`;
}
