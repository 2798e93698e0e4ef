// `f[x]` with a symbolic `x` merges the same cells under the same guards each time that it is evaluated. For sets and
// functions, such as the logs of all servers, that is much of the work of an encoding.
import { remember } from "../../../src/base/remember.ts";
import { spend, ticks, tuning } from "../../../src/runtime/index.ts";
import { mergeAll } from "./merge.ts";
import type { Guarded, Sym } from "./sym.ts";
import type { SymTable } from "./sym-table.ts";

/** The recent merges of a table, and the number of parts in their keys. */
const memoOf = remember(
  (_: SymTable) => ({ merges: new Map<string, Sym>(), parts: 0 }),
  new WeakMap<SymTable, { merges: Map<string, Sym>; parts: number }>(),
);

/** Like `mergeAll`, which depends only on its arguments. The memo is emptied when it is full. */
export function rememberedMerge(m: SymTable, parts: readonly Guarded<Sym>[]): Sym {
  const { maxMergedParts } = tuning.encoding;
  const isCostly = parts.length > 1 && parts.some(({ value }) => value.kind === "function" || value.kind === "set");
  if (!isCostly || parts.length > maxMergedParts) return mergeAll(m, parts);
  spend(parts.length * ticks.symbolicValue);
  const memo = memoOf(m);
  const key = parts.map(({ guard, value }) => `${guard} ${value.id}`).join();
  const known = memo.merges.get(key);
  if (known !== undefined) return known;
  const merged = mergeAll(m, parts);
  if (memo.parts + parts.length > maxMergedParts) Object.assign(memo, { merges: new Map(), parts: 0 });
  memo.parts += parts.length;
  memo.merges.set(key, merged);
  return merged;
}
