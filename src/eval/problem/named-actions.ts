import type { Span } from "../../base/span.ts";
import type { Argument, Expr, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";

/** An action that a step can be labelled with. */
export interface NamedAction {
  readonly name: string;
  readonly span: Span; // of the body of its definition, as in a label
  readonly defined: Span; // of its definition
  /** A disjunct without a name, such as an IF, may take it too, and that step may get another label. */
  readonly isPartial: boolean;
}

/** The definitions that the disjuncts of a next-state relation are made of: what is reached through \/, \E and
 *  applications, innermost name first, as steps are labelled. Left out are disjuncts without a name of their own, and
 *  parts that choose in another way (IF, CASE, LET definitions, operators passed as arguments), since which name a step
 *  of them gets is seen only when it is taken. */
export function namedActions(program: Program, next: Expr): readonly NamedAction[] {
  type Named = Omit<NamedAction, "isPartial">;
  const found = new Map<string, Named>();
  const unnamed: Expr[] = [];
  const active = new Set<number>();
  const walk = (e: Expr, current: Named | null): void => {
    switch (e.kind) {
      case "or":
        return e.items.forEach((item) => walk(item, e.items.length === 1 ? current : null));
      case "exists":
        return walk(e.body, current);
      case "and": {
        if (e.items.length === 1) return walk(e.items[0], current);
        break;
      }
      case "apply": {
        const definition = program.definitions[e.definition];
        if (active.has(e.definition)) return;
        active.add(e.definition);
        walk(definition.body, { name: definition.name, span: definition.body.span, defined: definition.span });
        active.delete(e.definition);
        return;
      }
      case "if":
      case "case":
      case "let":
      case "apply-local":
      case "local":
      case "forall":
      case "select":
        return void unnamed.push(e);
      default:
        break;
    }
    if (current === null) unnamed.push(e);
    else found.set(keyOf(current), current);
  };
  walk(next, null);
  const inside = unnamed.flatMap((e) => [...reachable(e, (part) => evaluatedParts(part, program))]);
  const partial = new Set(inside.map((e) => calledKey(program, e)));
  return [...found].map(([key, action]) => ({ ...action, isPartial: partial.has(key) }));
}

/** Returns the key of the definition that an expression applies; "" if it is no application. */
export function calledKey(program: Program, e: Argument): string {
  if (e.kind !== "apply") return "";
  const { name, body } = program.definitions[e.definition];
  return keyOf({ name, span: body.span });
}

/** Equal for labels of the same action. */
export function keyOf(action: { readonly name: string; readonly span: Span }): string {
  return `${action.span.file}:${action.span.start}:${action.span.end}:${action.name}`;
}
