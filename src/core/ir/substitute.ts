import type { Expr, LocalId } from "./ir.ts";
import { mapParts } from "./map-parts.ts";

/**
 * Replaces free locals by the expressions in `values`. It does not rename to avoid capture, so `e` must bind neither a
 * replaced local nor a local that is free in a replacement.
 */
export function substitute(e: Expr, values: ReadonlyMap<LocalId, Expr>): Expr {
  if (values.size === 0) return e;
  return e.kind === "local" ? (values.get(e.id) ?? e) : mapParts(e, (part) => substitute(part, values));
}
