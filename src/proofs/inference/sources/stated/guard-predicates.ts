import { bind } from "../../../../core/ir/build.ts";
import { freeLocals } from "../../../../core/ir/free-locals.ts";
import type { Expr, Problem } from "../../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../../core/ir/mentioned-variables.ts";
import { mentionsPrime } from "../../../../core/ir/mentions-prime.ts";
import { printExpression } from "../../../../frontend/print/index.ts";
import { type ActionScope, bindingsIn, unfoldAction, withBindings } from "./action-scope.ts";
import type { Predicate } from "../../../circuits/with-predicates.ts";

/** The maximum number of predicates. More cost more than they help. */
const maxGuards = 16;
/** The maximum number of bound variables in a guard. */
const maxBound = 3;
/** The search through Next ends at this nesting depth. */
const maxDepth = 20;

/**
 * Returns the guards of the actions as closed, printable expressions, such as
 * `[n \in Node |-> \E Q \in Quorum : Q \subseteq votes[n]]`.
 *
 * They help IC3 because an action waits for a whole quorum, about which a clause over single votes says little. The
 * bound variables of a guard become the arguments of a function, except at most one, which is quantified.
 */
export function guardPredicates({ program, next }: Problem): readonly Predicate[] {
  const found = new Map<string, Predicate>(); // by text, since several actions may have the same guard

  const addGuard = (e: Expr, scope: ActionScope, action: string): void => {
    const bound = bindingsIn(scope, freeLocals(e).keys());
    if (bound === null || bound.length > maxBound || mentionedVariables(program, e).size === 0) return;
    for (const quantified of [[], ...bound.map((binding) => [binding])]) {
      const keys = bound.filter((binding) => !quantified.includes(binding));
      const expr = bind("function", keys, bind("exists", quantified, e));
      const printed = found.size < maxGuards ? printExpression(program, expr) : null;
      if (printed?.kind === "printed" && !found.has(printed.text))
        found.set(printed.text, { preferredName: `Can${action}`, expr });
    }
  };

  const walk = (e: Expr, scope: ActionScope, action: string, depth: number): void => {
    if (depth > maxDepth) return;
    if (!mentionsPrime(program, e)) return addGuard(e, scope, action);
    if (e.kind === "exists") return walk(e.body, withBindings(e.bindings, scope), action, depth + 1);
    if (e.kind === "apply") {
      const inner = unfoldAction(program, e, scope);
      // the action's name without its instance prefix
      const name = /^(?:\w+!)*(\w+)$/.exec(program.definitions[e.definition].name)?.[1] ?? action;
      return inner === null ? undefined : walk(inner.body, inner.scope, name, depth + 1);
    }
    const parts = e.kind === "and" || e.kind === "or" ? e.items : e.kind === "if" ? [e.then, e.else] : [];
    for (const part of parts) walk(part, scope, action, depth + 1);
  };

  if (next !== null) walk(next, new Map(), "Act", 0);
  return [...found.values()];
}
