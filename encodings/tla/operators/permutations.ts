import type { Span } from "../../../src/base/span.ts";
import { TRUE } from "../../../src/solver/term/term-table.ts";
import { makeFunction } from "../../../src/core/value/construct.ts";
import type { Value } from "../../../src/core/value/value.ts";
import { alternativesOf } from "../values/alternatives.ts";
import { type Context, Unsupported } from "../context.ts";
import { setOfCells } from "../values/expand.ts";
import { mergeAll } from "../values/merge.ts";
import type { Sym } from "../values/sym.ts";
import { requireSet } from "./sets.ts";

/** The bijections of a set to itself. */
export function permutations(cx: Context, s: Sym, span: Span): Sym {
  requireSet(cx, s, span);
  const sets = alternativesOf(cx, s, cx.machine.limits.expansion);
  if (sets === null) throw new Unsupported("Permutations has an argument with too many possible values", span);
  if (sets.length === 0) return cx.m.noValue; // the path is impossible
  return mergeAll(
    cx.m,
    sets.map(({ guard, value }) => {
      const elements = typeof value.value === "object" && value.value.kind === "set" ? value.value.elements : [];
      if (elements.length > 7)
        throw new Unsupported(`${elements.length} elements have too many Permutations to enumerate`, span);
      const cells = orders(elements).map((order) => ({
        guard: TRUE,
        value: cx.m.ground(makeFunction(elements.map((e, i) => [e, order[i]] as const))),
      }));
      return { guard, value: setOfCells(cx, cells, span) };
    }),
  );
}

function orders(elements: readonly Value[]): readonly (readonly Value[])[] {
  if (elements.length === 0) return [[]];
  return elements.flatMap((first, i) => orders(elements.filter((_, j) => j !== i)).map((rest) => [first, ...rest]));
}
