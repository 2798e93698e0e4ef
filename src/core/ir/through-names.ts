import type { Expr, Program } from "./ir.ts";

/**
 * Unfolds `e` while it names a definition without parameters. This also finds the variable behind a constant that each
 * behaviour chooses.
 */
export function throughNames(program: Program, e: Expr): Expr {
  if (e.kind !== "apply" || e.arguments.length > 0) return e;
  const { body, recursive } = program.definitions[e.definition];
  return recursive ? e : throughNames(program, body);
}
