import type { Expr, Program } from "./ir.ts";

/** Expands names: a constant that each behaviour chooses is a definition whose body is a variable. */
export function throughNames(program: Program, e: Expr): Expr {
  if (e.kind !== "apply" || e.arguments.length > 0) return e;
  const { body, recursive } = program.definitions[e.definition];
  return recursive ? e : throughNames(program, body);
}
