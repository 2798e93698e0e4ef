import { noSpan } from "../../base/span.ts";
import { not } from "../../solver/term/term-table.ts";
import type { Context } from "./context.ts";
import { equal } from "./equal.ts";
import { functionOf } from "./functions.ts";
import { partsOf } from "./parts.ts";
import type { PlainSym } from "./sym.ts";

/** Returns the same function with ground keys wherever it may be a sequence: a symbolic integer key is split into the
 *  cases 1..n, for n cells, and the rest. */
export function withIndices(cx: Context, f: PlainSym): PlainSym {
  if (f.kind !== "function" || f.cells.every(({ key }) => key.kind !== "integer")) return f;
  const { m } = cx;
  const indices = f.cells.map((_, i) => m.ground(i + 1));
  const entries = f.cells.flatMap((cell) => {
    if (cell.key.kind !== "integer") return [cell];
    const hits = indices.map((index) => equal(cx, cell.key, index, noSpan));
    return [
      ...indices.map((key, i) => ({ ...cell, key, guard: m.terms.and(cell.guard, hits[i]) })),
      { ...cell, guard: m.terms.and(cell.guard, not(m.terms.any(hits))) },
    ];
  });
  return partsOf(functionOf(cx, entries, noSpan))[0].value;
}
