import { lookUp, type Part } from "../../frontend/config/part.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, Program } from "../../core/ir/ir.ts";
import { isPrimed } from "../../core/ir/mentions-prime.ts";
import { reachable } from "../../core/ir/reachable.ts";

/** Does a part mention the next state, itself or through the names in it? */
export function speaksOfNext(program: Program, { expr, frames }: Part): boolean {
  const next = (e: Argument): readonly Argument[] => {
    const named = e.kind === "local" || e.kind === "apply-local" ? lookUp(frames, e.id) : null;
    return named === null ? children(e) : [named.definition.body, ...children(e)];
  };
  for (const e of reachable(expr, next)) {
    if (isPrimed(e) || (e.kind === "apply" && program.definitions[e.definition].level >= 2)) return true;
  }
  return false;
}
