import { boundLocals } from "./bound-locals.ts";
import { children } from "./children.ts";
import type { Argument, Expr, LocalId } from "./ir.ts";

/** A use of a local, with or without arguments. */
export type LocalReference = Extract<Expr, { kind: "local" | "apply-local" }>;

/** Most expressions are closed, and share this map in the cache. */
const noLocals: ReadonlyMap<LocalId, LocalReference> = new Map();
const cache = new WeakMap<Argument, ReadonlyMap<LocalId, LocalReference>>();

/** Returns the free locals of `e` in source order, each with its first occurrence. Memoized per expression. */
export function freeLocals(e: Argument): ReadonlyMap<LocalId, LocalReference> {
  const cached = cache.get(e);
  if (cached !== undefined) return cached;
  const free = new Map<LocalId, LocalReference>();
  if (e.kind === "local" || e.kind === "apply-local") free.set(e.id, e);
  for (const part of children(e))
    for (const [id, reference] of freeLocals(part)) if (!free.has(id)) free.set(id, reference);
  for (const id of boundLocals(e)) free.delete(id);
  cache.set(e, free.size === 0 ? noLocals : free);
  return free;
}
