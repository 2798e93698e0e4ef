import type { Expr, Program } from "../../../core/ir/ir.ts";
import { type Part, unfoldFully } from "../../../frontend/config/part.ts";

/** Nested tuples of variables, each given by its index. */
export type Shape = number | readonly Shape[];

/** Returns the shape of a VIEW that only lists variables, through names, and each at most once; otherwise null. */
export function viewShape(program: Program, view: Expr): Shape | null {
  const listed = new Set<number>();
  const shapeOf = (part: Part): Shape | null => {
    const { expr, frames } = unfoldFully(program, part);
    if (expr.kind === "variable" && !listed.has(expr.variable)) {
      listed.add(expr.variable);
      return expr.variable;
    }
    if (expr.kind !== "tuple") return null;
    const elements = expr.elements.map((element) => shapeOf({ expr: element, frames }));
    return elements.every((element) => element !== null) ? elements : null;
  };
  return shapeOf({ expr: view, frames: [] });
}
