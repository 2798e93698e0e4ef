import { type Context, under } from "./context.ts";
import { isInfinite } from "./infinite.ts";
import { mergeAll } from "./merge.ts";
import type { Guarded, Sym } from "./sym.ts";
import { isHuge } from "./intervals.ts";

const isSometimesInfinite = ({ m }: Context, s: Sym): boolean =>
  s.kind === "union" && s.alternatives.some((a) => isInfinite(a.value) || isHuge(m, a.value));

/** Builds a set from other sets with `make`. If an operand is infinite in some states only, `make` is called for each
 *  of its alternatives, so that each call sees a set that is either always infinite or always finite. Huge intervals
 *  are split off in the same way. */
export function onParts(cx: Context, sets: readonly Sym[], make: (inside: Context, sets: readonly Sym[]) => Sym): Sym {
  const index = sets.findIndex((s) => isSometimesInfinite(cx, s));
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
          sets.map((s, i) => (i === index ? value : s)),
          make,
        ),
      });
  }
  return results.length === 0 ? split : mergeAll(cx.m, results);
}
