import type { Binding, Expr } from "../../../src/core/ir/ir.ts";
import { requiredSize } from "../../../src/core/ir/required-size.ts";
import { boundedFilter } from "./bounded-filter.ts";
import { type Context, derive, type Failure, under } from "../context.ts";
import { satisfies } from "../bindings.ts";
import { evaluate } from "../evaluate.ts";
import { elementsOf } from "../values/expand.ts";
import { isInfinite } from "../values/infinite.ts";
import { isIntegerValued } from "./integers.ts";
import type { SizedSubsets } from "../values/lazy-set.ts";
import { mergeAll } from "../values/merge.ts";
import { partsOf } from "../values/parts.ts";
import type { Guarded, Sym } from "../values/sym.ts";

type Filter = Extract<Expr, { kind: "filter" }>;

/** {x \in S : P(x)}: the cells of S that satisfy P; of an infinite S what is left is not listed either. */
export function evaluateFilter(cx: Context, e: Filter): Sym {
  const bounded = boundedFilter(cx, e.binding, e.body, e.isGenerated);
  if (bounded !== null) return bounded;
  const set = evaluate(cx, e.binding.set);
  const parts = partsOf(set);
  if (!parts.some((p) => isInfinite(p.value))) return filtered(cx, e, set);
  const kept: Guarded<Sym>[] = [];
  for (const p of parts) {
    const inside = under(cx, p.guard);
    if (inside !== null)
      kept.push({
        guard: p.guard,
        value: isInfinite(p.value) ? lazyFilter(cx, e, p.value) : filtered(inside, e, p.value),
      });
  }
  return kept.length === 0 ? cx.m.set([]) : mergeAll(cx.m, kept);
}

function filtered(cx: Context, e: Filter, set: Sym): Sym {
  const cells: Guarded<Sym>[] = [];
  for (const cell of elementsOf(cx, set, e.binding.set.span)) {
    const inside = under(cx, cell.guard);
    if (inside === null) continue;
    cells.push({
      value: cell.value,
      guard: cx.m.terms.and(cell.guard, satisfies(inside, e.binding, cell.value, e.body)),
    });
  }
  return cx.m.set(cells);
}

/** The predicate is asked of a candidate in the state in which the set was evaluated. */
function lazyFilter(cx: Context, e: Filter, base: Sym): Sym {
  return cx.m.lazy({
    kind: "filter",
    base,
    test: ({ path, failures }, x) => satisfies(derive(cx, { path, failures }), e.binding, x, e.body),
    subsets: sizedSubsets(cx, e.binding, base, e.body),
  });
}

/** Returns S and k for `{T \in SUBSET S : Cardinality(T) = k}`, whose set is `base`. Returns null for any other filter,
 *  and if k may be undefined. */
export function sizedSubsets(cx: Context, { variable }: Binding, base: Sym, predicate: Expr): SizedSubsets | null {
  const required = requiredSize(variable, predicate);
  if (required === null || base.kind !== "lazy" || base.set.kind !== "powerset") return null;
  const failures: Failure[] = [];
  const size = evaluate(derive(cx, { failures }), required);
  return failures.length === 0 && isIntegerValued(cx.m, size) ? { universe: base.set.base, size } : null;
}
