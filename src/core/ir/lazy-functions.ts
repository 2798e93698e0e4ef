import type { Expr } from "./ir.ts";

/** Returns D and R if `e` is the set `UNION {[d -> R] : d \in D}` of the functions that a `Gen` makes. D may be
 *  infinite, and R does not mention d. */
export function lazyFunctions(e: Expr): { readonly domains: Expr; readonly range: Expr } | null {
  const [sets] = e.kind === "builtin" && e.isLazy === true ? e.arguments : [];
  if (sets?.kind !== "map" || sets.body.kind !== "builtin") return null;
  const [, range] = sets.body.arguments;
  return range.kind === "lambda" ? null : { domains: sets.bindings[0].set, range };
}
