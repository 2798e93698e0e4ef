import { noSpan, type Span } from "../../base/span.ts";
import type { Argument, Definition, Expr, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { close, type Part, unfold } from "../../frontend/config/part.ts";

/** An action that a step can be labelled with. */
export interface NamedAction {
  readonly name: string;
  readonly span: Span; // of the body of its definition, as in a label
  readonly defined: Span; // of its definition
  /** A step with another label may take it too, as in `guard /\ Action`. Only `takenAction` sees such steps. */
  readonly isPartial: boolean;
}

/**
 * Returns the actions of a next-state relation, in source order. The relation is split into disjuncts through \/, \E,
 * LET and applications, and each disjunct belongs to the innermost definition around it, which labels its steps. A
 * definition is an action if all its disjuncts belong to it, whatever their form. One that chooses among other actions,
 * as Next usually does, is not.
 */
export function namedActions(program: Program, next: Expr): readonly NamedAction[] {
  const owners = new Map<string, Definition>();
  const choosers = new Set<Definition | null>();
  const partial = new Set<string>();
  const disjuncts: Expr[] = [];
  const split = (part: Part, outer: Definition | null): void => {
    const { expr, frames } = part;
    if (expr.kind === "or") return expr.items.forEach((item) => split({ expr: item, frames }, outer));
    if (expr.kind === "exists") return split({ expr: expr.body, frames }, outer);
    // an IF that was not written chooses among actions (model/first-steps.ts)
    if (expr.kind === "apply" || (expr.kind === "if" && expr.span === noSpan)) choosers.add(outer);
    const owner = expr.kind === "apply" ? program.definitions[expr.definition] : outer;
    const unfolded = unfold(program, part);
    if (unfolded !== null) return split(unfolded, owner);
    disjuncts.push(close(part));
    if (owner === null) return;
    const isNew = !owners.has(definitionKey(owner));
    owners.set(definitionKey(owner), owner);
    // inside a recursive operator or a function, the symbolic evaluator may find another label
    if (expr.kind === "apply" && isNew) split({ expr: owner.body, frames: [] }, null);
    if (expr.kind === "apply-local" || expr.kind === "select") partial.add(definitionKey(owner));
  };
  split({ expr: next, frames: [] }, null);
  for (const e of stepParts(program, { kind: "or", items: disjuncts, span: next.span }))
    if (e.kind === "apply") partial.add(definitionKey(program.definitions[e.definition]));
  return [...owners]
    .filter(([, owner]) => !choosers.has(owner))
    .map(([key, { name, body, span }]) => ({ name, span: body.span, defined: span, isPartial: partial.has(key) }));
}

/** Returns all that `e` may evaluate on a step. That excludes the operand of ENABLED, which is about other steps. */
export function stepParts(program: Program, e: Argument): readonly Argument[] {
  return [...reachable(e, (part) => (part.kind === "enabled" ? [] : evaluatedParts(part, program)))];
}

/** Returns the `keyOf` the labels that name a definition. */
export function definitionKey({ name, body }: Definition): string {
  return keyOf({ name, span: body.span });
}

/** Equal for labels of the same action. */
export function keyOf(action: { readonly name: string; readonly span: Span }): string {
  return `${action.span.file}:${action.span.start}:${action.span.end}:${action.name}`;
}
