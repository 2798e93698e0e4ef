import { freeLocals } from "./free-locals.ts";
import type { Expr } from "./ir.ts";

/** Returns D and R if `e` is the set `UNION {[d -> R] : d \in D}` of the functions that a `Gen` makes. D may be
 *  infinite, and R does not mention d. */
export function lazyFunctions(e: Expr): { readonly domains: Expr; readonly range: Expr } | null {
  const [sets] = e.kind === "builtin" && e.isLazy === true ? e.arguments : [];
  if (sets?.kind !== "map" || sets.body.kind !== "builtin") return null;
  const [, range] = sets.body.arguments;
  return range.kind === "lambda" ? null : { domains: sets.bindings[0].set, range };
}

/** With more keys, the union over their subsets has too many parts. */
export const maxListedKeys = 10;

/** Prepares the right side of a membership test. `UNION {[d -> R] : d \in SUBSET {k1, ..., kn}}`, the type of a bag in a
 *  certificate, becomes lazy if it has many keys; any other set is unchanged. `hasManyKeys` says so of any S. */
export function forMembership(e: Expr, hasManyKeys = false): Expr {
  if (e.kind !== "builtin" || e.operator !== "UNION") return e;
  const [sets] = e.arguments;
  if (sets.kind !== "map" || sets.bindings.length > 1) return e;
  const [{ variable, set }] = sets.bindings;
  const { body } = sets;
  if (body.kind !== "builtin" || body.operator !== "->" || set.kind !== "builtin" || set.operator !== "SUBSET")
    return e;
  const [[domain, range], [keys]] = [body.arguments, set.arguments];
  const isPartial = domain.kind === "local" && domain.id === variable.id && !freeLocals(range).has(variable.id);
  const isLarge = hasManyKeys || (keys.kind === "set" && keys.elements.length > maxListedKeys);
  return isPartial && variable.tuple === null && isLarge ? { ...e, isLazy: true } : e;
}
