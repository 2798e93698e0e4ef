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
  const place = sets.findIndex((s) => isSometimesInfinite(cx, s));
  const split = sets[place];
  if (split?.kind !== "union") return make(cx, sets);
  const made: Guarded<Sym>[] = [];
  for (const { guard, value } of split.alternatives) {
    const inside = under(cx, guard);
    if (inside !== null)
      made.push({
        guard,
        value: onParts(
          inside,
          sets.map((s, i) => (i === place ? value : s)),
          make,
        ),
      });
  }
  return made.length === 0 ? split : mergeAll(cx.m, made);
}
