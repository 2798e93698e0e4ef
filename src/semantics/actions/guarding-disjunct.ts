import type { Span } from "../../base/span.ts";
import type { Argument, Expr, Program } from "../../core/ir/ir.ts";
import { mentionsPrime } from "../../core/ir/mentions-prime.ts";
import { reachable } from "../../core/ir/reachable.ts";

/**
 * Returns the disjunct that seems meant to guard the expression at `span`, as `x = None` does in `x = None \/ x.f > 0`:
 * an earlier one without primes, in a disjunction that `next` takes as an action. Each of its disjuncts is then
 * evaluated, whatever the others are. Null if there is none.
 */
export function guardingDisjunct(program: Program, next: Expr, span: Span): Expr | null {
  const contains = ({ span: { file, start, end } }: Expr): boolean =>
    file === span.file && start <= span.start && span.end <= end;
  for (const e of reachable(next, (part) => subactionsOf(program, part))) {
    if (e.kind !== "or") continue;
    const earlier = e.items.slice(0, Math.max(0, e.items.findIndex(contains)));
    const guard = earlier.findLast((item) => !mentionsPrime(program, item));
    if (guard !== undefined) return guard;
  }
  return null;
}

/** The parts of an action that are evaluated as actions too. Conditions and operands are values. */
function subactionsOf(program: Program, e: Argument): readonly Expr[] {
  switch (e.kind) {
    case "and":
    case "or":
      return e.items;
    case "exists":
    case "forall":
    case "let":
      return [e.body];
    case "if":
      return [e.then, e.else];
    case "case":
      return [...e.arms.map(({ value }) => value), ...(e.other === null ? [] : [e.other])];
    case "apply":
      return [program.definitions[e.definition].body];
    default:
      return [];
  }
}
