import type { Sources } from "../../core/diagnostic/index.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { mentionsPrime } from "../../core/ir/mentions-prime.ts";
import { type ActionScope, type Bound, boundText, namesLocal, scopeOfCall, withBindings } from "./action-scope.ts";
import { textInPlace } from "../text/text-in-place.ts";

/** A guard of an action as an expression of its own: `[n \in Node |-> \E Q \in Quorum : Q \subseteq votes[n]]`. */
export interface GuardText {
  /** The name of the action. */
  readonly action: string;
  readonly text: string;
}

/** More predicates cost more than they help. */
const mostGuards = 16;

/** What the guards of actions say, for proofs to speak of: that one voter is there says little, that a quorum is there
 *  is what an action waits for. Bound variables of a guard become arguments, or are quantified away. */
export function guardTexts(program: Program, next: Expr, sources: Sources): readonly GuardText[] {
  const found = new Map<string, string>(); // the action by the text

  const add = (action: string, text: string): void => {
    if (!found.has(text) && found.size < mostGuards) found.set(text, action);
  };

  const guard = (e: Expr, scope: ActionScope, action: string): void => {
    const free = [...freeLocals(e).keys()].map((id) => scope.get(id));
    const bound = free.filter((b) => b !== undefined);
    const text = textInPlace(e.span, sources);
    if (bound.length < free.length || text === null || mentionedVariables(program, e).size === 0) return;
    if (namesLocal(program, e)) return;
    for (const keys of argumentsOf(bound)) {
      const others = bound.filter((b) => !keys.includes(b));
      const some = others.map(({ name, set }) => `\\E ${name} \\in ${set} : `).join("");
      add(action, keys.length === 0 ? `${some}${text}` : `[${boundText(keys)} |-> ${some}${text}]`);
    }
  };

  const walk = (e: Expr, scope: ActionScope, action: string, depth: number): void => {
    if (depth > 20) return;
    if (!mentionsPrime(program, e)) return guard(e, scope, action);
    switch (e.kind) {
      case "and":
      case "or":
        return e.items.forEach((item) => walk(item, scope, action, depth + 1));
      case "exists":
        return walk(e.body, withBindings(program, sources, e.bindings, scope), action, depth + 1);
      case "if":
        return [e.then, e.else].forEach((part) => walk(part, scope, action, depth + 1));
      case "apply": {
        const definition = program.definitions[e.definition];
        const inner = scopeOfCall(definition, e, scope);
        return inner === null ? undefined : walk(definition.body, inner, definition.name, depth + 1);
      }
      default:
        return;
    }
  };

  walk(next, new Map(), "Act", 0);
  return [...found].map(([text, action]) => ({ action, text }));
}

/** Which of the bound variables become arguments: all, and all but one. */
const argumentsOf = (bound: readonly Bound[]): readonly (readonly Bound[])[] =>
  bound.length > 3 ? [] : [bound, ...bound.map((one) => bound.filter((b) => b !== one))];
