import type { Argument, LocalId } from "./ir.ts";
import { sameNode } from "./same-node.ts";

/** Whether two expressions of one program are equal up to spans and the names of bound variables. `locals` maps the free
 *  locals of the first to those of the second. For two programs, see `ProgramComparison`. */
export function sameExpression(a: Argument, b: Argument, locals: Map<LocalId, LocalId>): boolean {
  return referenceOf(a) === referenceOf(b) && sameNode(a, b, locals, (x, y) => sameExpression(x, y, locals));
}

/** Returns the id of the definition, variable or unknown that a node refers to, or null. */
export function referenceOf(e: Argument): number | null {
  if (e.kind === "apply") return e.definition;
  if (e.kind === "variable") return e.variable;
  return e.kind === "replaced" ? e.unknown : null;
}
