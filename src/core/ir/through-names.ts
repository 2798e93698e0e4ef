import type { Expr, Program } from "./ir.ts";

/**
 * Follows references to definitions without parameters: given `A == B` and `B == x + 1`, `A` becomes `x + 1`. Stops at
 * a recursive definition. A constant that the configuration leaves open is defined as a variable, so it becomes that
 * variable.
 */
export function throughNames(program: Program, e: Expr): Expr {
  if (e.kind !== "apply" || e.arguments.length > 0) return e;
  const { body, recursive } = program.definitions[e.definition];
  return recursive ? e : throughNames(program, body);
}
