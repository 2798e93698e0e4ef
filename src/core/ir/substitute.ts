import type { Expr, LocalId } from "./ir.ts";
import { mapParts } from "./map-parts.ts";

/** Replaces free locals by expressions. Precondition: `e` binds none of these locals, nor any that is free in them. */
export function substitute(e: Expr, values: ReadonlyMap<LocalId, Expr>): Expr {
  if (values.size === 0) return e;
  return e.kind === "local" ? (values.get(e.id) ?? e) : mapParts(e, (part) => substitute(part, values));
}
