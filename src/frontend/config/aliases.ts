import type { Definition, Program } from "../../core/ir/ir.ts";
import { type Part, unfold } from "./part.ts";

/** Returns the definitions for which a formula is only another name, outermost first: `A` and `B` for `A == B`. */
export function aliasesOf(program: Program, part: Part): readonly Definition[] {
  const { expr } = part;
  const own = expr.kind === "apply" && expr.arguments.length === 0 ? [program.definitions[expr.definition]] : [];
  const inner = unfold(program, part);
  return inner === null ? own : [...own, ...aliasesOf(program, inner)];
}
