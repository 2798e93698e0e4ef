import { asLet } from "../../core/ir/as-let.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";

const reachesPrime = reaches((e) => e.kind === "prime");

/** Returns an initial predicate with `x'` read as `x`, as in Apalache. Operators with primes are inlined, since Next may
 *  use them too. ENABLED, `\cdot`, UNCHANGED and operators that cannot be inlined keep their meaning and their level. */
export function unprimeInit(program: Program, e: Expr): Expr {
  if (!reachesPrime(program, e) || e.kind === "enabled" || (e.kind === "builtin" && e.operator === "\\cdot")) return e;
  if (e.kind === "prime") return unprimeInit(program, e.body);
  const isPrimed = e.kind === "apply" && reachesPrime(program, program.definitions[e.definition].body);
  const inlined = isPrimed ? asLet(program, e) : null;
  return inlined === null ? mapParts(e, (part) => unprimeInit(program, part)) : unprimeInit(program, inlined);
}
