import { noSpan } from "../../../src/base/span.ts";
import { not } from "../../../src/solver/term/term-table.ts";
import type { Context } from "../context.ts";
import { equal } from "./equal.ts";
import { functionOf } from "../operators/functions.ts";
import { partsOf } from "./parts.ts";
import type { PlainSym } from "./sym.ts";

/** Returns an equivalent function whose keys are concrete wherever it may be a sequence, so that sequence operators can
 *  index it. A function with n cells (possible keys) has at most the indices 1..n. So each cell with a symbolic integer
 *  key is split into one cell for each index, and one for all other values of the key. */
export function withIndices(cx: Context, f: PlainSym): PlainSym {
  if (f.kind !== "function" || f.cells.every(({ key }) => key.kind !== "integer")) return f;
  const { m } = cx;
  const indices = f.cells.map((_, i) => m.ground(i + 1));
  const entries = f.cells.flatMap((cell) => {
    if (cell.key.kind !== "integer") return [cell];
    const isIndex = indices.map((index) => equal(cx, cell.key, index, noSpan));
    return [
      ...indices.map((key, i) => ({ ...cell, key, guard: m.terms.and(cell.guard, isIndex[i]) })),
      { ...cell, guard: m.terms.and(cell.guard, not(m.terms.any(isIndex))) },
    ];
  });
  return partsOf(functionOf(cx, entries, noSpan))[0].value;
}
