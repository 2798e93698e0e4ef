import { asLet } from "../../core/ir/as-let.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Expr, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";

const reachesPrime = reaches((e) => e.kind === "prime");

/** The primes under ENABLED and `\cdot` refer to a state that these operators choose, not to the initial state. */
const bindsPrimes = (e: Argument): boolean => e.kind === "enabled" || (e.kind === "builtin" && e.operator === "\\cdot");

const mayBindOuterPrimes = reaches((e) => bindsPrimes(e) && freeLocals(e).size > 0);

/**
 * Rewrites `x'` to `x` in an initial predicate, because Apalache accepts `Init == x' = 0`. Operators with primes are
 * inlined rather than changed, since Next may use them too.
 *
 * ENABLED, `\cdot`, UNCHANGED and operators that cannot be inlined are left as they are. The whole predicate is left as
 * it is if a prime could get under ENABLED or `\cdot` through an argument or a LET definition.
 */
export function unprimeInit(program: Program, init: Expr): Expr {
  return mayBindOuterPrimes(program, init) ? init : unprime(program, init);
}

function unprime(program: Program, e: Expr): Expr {
  if (!reachesPrime(program, e) || bindsPrimes(e)) return e;
  if (e.kind === "prime") return unprime(program, e.body);
  const callsPrimedOperator = e.kind === "apply" && reachesPrime(program, program.definitions[e.definition].body);
  const inlined = callsPrimedOperator ? asLet(program, e) : null;
  return inlined === null ? mapParts(e, (part) => unprime(program, part)) : unprime(program, inlined);
}
