import { asLet } from "../../core/ir/as-let.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Expr, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";

const reachesPrime = reaches((e) => e.kind === "prime");

const bindsPrimes = (e: Argument): boolean => e.kind === "enabled" || (e.kind === "builtin" && e.operator === "\\cdot");

const mayBindOuterPrimes = reaches((e) => bindsPrimes(e) && freeLocals(e).size > 0);

/** Returns an initial predicate with `x'` read as `x`, as in Apalache. Operators with primes are inlined, since Next may
 *  use them too. ENABLED, `\cdot`, UNCHANGED and operators that cannot be inlined keep their meaning and their level.
 *  So does the whole predicate if a prime may get under ENABLED or `\cdot` through an argument or a LET. */
export function unprimeInit(program: Program, init: Expr): Expr {
  return mayBindOuterPrimes(program, init) ? init : unprime(program, init);
}

function unprime(program: Program, e: Expr): Expr {
  if (!reachesPrime(program, e) || bindsPrimes(e)) return e;
  if (e.kind === "prime") return unprime(program, e.body);
  const isPrimed = e.kind === "apply" && reachesPrime(program, program.definitions[e.definition].body);
  const inlined = isPrimed ? asLet(program, e) : null;
  return inlined === null ? mapParts(e, (part) => unprime(program, part)) : unprime(program, inlined);
}
