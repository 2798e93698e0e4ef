import { nonBooleanKind } from "../../frontend/config/non-boolean.ts";
import type { NamedExpr } from "../../core/ir/ir.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";

/** What the spec says of single states: its definitions without parameters that are formulas, and that a module which
 *  extends the spec can name. */
export function statedPredicates(lowered: Lowered): readonly NamedExpr[] {
  return lowered.names.flatMap((name): readonly NamedExpr[] => {
    const definition = /^\w+$/.test(name) ? lowered.find(name) : null;
    if (definition === null || definition.level !== 1 || definition.local === true || definition.recursive) return [];
    const { id, body, parameters, span } = definition;
    if (parameters.length > 0 || nonBooleanKind(lowered.program, body) !== null) return [];
    return [{ name, expr: { kind: "apply", definition: id, arguments: [], span }, span }];
  });
}
