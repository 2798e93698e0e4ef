import { literal } from "../../core/ir/build.ts";
import type { Definition, Expr, Program } from "../../core/ir/ir.ts";

/**
 * Returns an equivalent program in which an action that only calls a shared helper labels its own steps. With
 * `Put(n) == Add(n)` and `Take(n) == Add(-n)`, all steps would otherwise be called `Add`. `isWanted` selects the
 * callers; it also gets the definition that labels their steps so far.
 */
export function labelCallers(
  program: Program,
  next: Expr,
  isWanted: (caller: Definition, helper: Definition) => boolean = () => true,
): Program {
  const calleesOf = (e: Expr): readonly Definition[] =>
    disjunctsOf(e).flatMap((part) => (part.kind === "apply" ? program.definitions[part.definition] : []));
  const actions = new Set(calleesOf(next));
  for (const { body } of actions) for (const callee of calleesOf(body)) actions.add(callee);
  const calls = [next, ...[...actions].map(({ body }) => body)].flatMap(calleesOf);
  const isShared = (callee: Definition): boolean => calls.indexOf(callee) < calls.lastIndexOf(callee);
  /** Follows a chain of single calls to its end; null if it leads to a choice among actions. */
  const helperOf = (action: Definition): Definition | null => {
    const [callee] = calleesOf(action.body);
    if (callee === undefined) return action;
    return disjunctsOf(action.body).length === 1 && !action.recursive ? helperOf(callee) : null;
  };
  const definitions = program.definitions.map((caller): Definition => {
    const { body } = caller;
    const helper = actions.has(caller) && calleesOf(body).some(isShared) ? helperOf(caller) : null;
    return helper !== null && isWanted(caller, helper) ? { ...caller, body: withClosedLabel(body) } : caller;
  });
  return definitions.every((one, id) => one === program.definitions[id]) ? program : { ...program, definitions };
}

function disjunctsOf(e: Expr): readonly Expr[] {
  if (e.kind === "or") return e.items.flatMap(disjunctsOf);
  return e.kind === "exists" || e.kind === "let" ? disjunctsOf(e.body) : [e];
}

/** A definition inside a conjunction does not name the step. The \E variables stay outside, as arguments of the label. */
function withClosedLabel(e: Expr): Expr {
  if (e.kind === "exists" || e.kind === "let") return { ...e, body: withClosedLabel(e.body) };
  return { kind: "and", items: [literal(true), e], span: e.span };
}
