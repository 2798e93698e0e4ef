import { type Context, under } from "../context.ts";
import { isInfinite } from "./infinite.ts";
import { mergeAll } from "./merge.ts";
import type { Guarded, Sym } from "./sym.ts";
import { isHuge } from "../operators/intervals.ts";

/** Whether the value has several alternatives, of which one is an infinite set or a huge interval. */
const isSometimesInfinite = ({ m }: Context, set: Sym): boolean =>
  set.kind === "union" &&
  set.alternatives.some((alternative) => isInfinite(alternative.value) || isHuge(m, alternative.value));

/** Builds a set from other sets with `make`. If an operand is infinite in some states only, `make` is called for each
 *  of its alternatives, so that each call sees a set that is either always infinite or always finite. Huge intervals
 *  are split off in the same way. */
export function onParts(cx: Context, sets: readonly Sym[], make: (inside: Context, sets: readonly Sym[]) => Sym): Sym {
  const index = sets.findIndex((set) => isSometimesInfinite(cx, set));
  const split = sets[index];
  if (split?.kind !== "union") return make(cx, sets);
  const results: Guarded<Sym>[] = [];
  for (const { guard, value } of split.alternatives) {
    const inside = under(cx, guard);
    if (inside !== null)
      results.push({
        guard,
        value: onParts(
          inside,
          sets.map((set, i) => (i === index ? value : set)),
          make,
        ),
      });
  }
  return results.length === 0 ? split : mergeAll(cx.m, results);
}
