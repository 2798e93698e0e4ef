// Two places where Quint's simulator does not follow the language, because it runs an action when it meets it.
import { childrenOf, type Declaration, type QuintExpr } from "./quint-ir.ts";
import { assignedBy, definedAs, type Reached } from "./reach.ts";

/** Returns the calls that get several actions which assign one variable. The simulator runs all arguments before the
 *  call, so the last one wins, whichever the callee chooses. */
export function competingActions(
  { uses, binders }: Reached,
  globals: ReadonlyMap<string, Declaration>,
): readonly QuintExpr[] {
  return [...uses.keys()].filter((e) => {
    if (e.kind !== "app" || !binders.has(e)) return false;
    const isOperator = (part: QuintExpr): boolean =>
      (part.kind === "name" ? definedAs(binders.get(part)) : part)?.kind === "lambda";
    const actions = e.args.filter((part) => uses.get(part)?.assignment === true && !isOperator(part));
    if (actions.length < 2) return false;
    // `assignedBy` does not see into a local action, so one without a known variable may assign any
    const assigned = actions.map((action) => assignedBy(action, globals));
    return assigned.some(({ length }) => length === 0) || new Set(assigned.flat()).size < assigned.flat().length;
  });
}

/** Returns each `nondet` whose truth is used as a value: in an invariant, under `not`, or in the condition of an `if`.
 *  The simulator may try only one element, and so find it false although another element makes it true. */
export function sampledConditions({ uses, binders }: Reached, formulas: readonly QuintExpr[]): readonly QuintExpr[] {
  const operands = [...uses.keys()].flatMap((e) => {
    if (e.kind !== "app" || binders.has(e)) return [];
    if (e.opcode === "ite" || e.opcode === "implies") return e.args.slice(0, 1);
    return ["actionAll", "actionAny", "and", "or", "matchVariant", "then"].includes(e.opcode) ? [] : e.args;
  });
  const values = new Set([...formulas, ...operands].filter((e) => uses.get(e)?.temporal === false));
  // a set is iterated together with the elements that are added meanwhile
  for (const e of values) for (const part of [definedAs(binders.get(e)) ?? e, ...childrenOf(e)]) values.add(part);
  return [...values].filter((e) => e.kind === "let" && e.opdef.qualifier === "nondet");
}
