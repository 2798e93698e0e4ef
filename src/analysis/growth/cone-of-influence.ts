import type { Problem } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { close, type Part, unfold, unfoldFully } from "../../frontend/config/part.ts";
import { subactions } from "../../semantics/actions/assigned-variables.ts";
import { children } from "../../core/ir/children.ts";
import { mayHave } from "../../core/ir/effects.ts";

const mayAssert = mayHave(["assert"]);

/** Returns the variables on which a guard, check, constraint or fairness condition may depend, directly or through
 *  assignments. Anything but `x' = e` and UNCHANGED counts as a guard, and so does an `e` with an Assert.
 *  The `observed` variables count as checked. */
export function coneOfInfluence(
  { program, next, checks, liveness, fairness }: Problem,
  observed: readonly number[] = [],
): ReadonlySet<number> {
  const cone = new Set(observed);
  const inputs = program.variables.map(() => new Set<number>());
  const read = (part: Part, into: Set<number> = cone): readonly number[] => {
    for (const variable of mentionedVariables(program, close(part))) into.add(variable);
    return [];
  };
  const unchanged = (part: Part): readonly number[] => {
    const { expr, frames } = unfoldFully(program, part);
    if (expr.kind === "tuple") return expr.elements.flatMap((element) => unchanged({ expr: element, frames }));
    return expr.kind === "variable" ? [expr.variable] : read(part);
  };
  const primedVariable = (part: Part): number | null => {
    const { expr, frames } = unfoldFully(program, part);
    const target = expr.kind === "prime" ? unfoldFully(program, { expr: expr.body, frames }).expr : null;
    return target?.kind === "variable" ? target.variable : null;
  };
  /** Returns the variables that the action assigns. */
  const visit = (part: Part): readonly number[] => {
    const unfolded = unfold(program, part);
    if (unfolded !== null) return visit(unfolded);
    const { expr, frames } = part;
    const parts = children(expr).filter((child) => child.kind !== "lambda");
    if (expr.kind === "unchanged") return unchanged({ expr: expr.body, frames });
    if (expr.kind === "temporal" && expr.operator.endsWith("fairness")) {
      const subscript = unchanged({ expr: parts[0], frames });
      if (new Set(subscript).size < program.variables.length) read({ expr: parts[0], frames });
      visit({ expr: parts[1], frames });
      return [];
    }
    const target = expr.kind === "builtin" && expr.operator === "=" ? primedVariable({ expr: parts[0], frames }) : null;
    if (target !== null) {
      const value = { expr: parts[1], frames };
      read(value, mayAssert(program, close(value)) ? cone : inputs[target]);
      return [target];
    }
    const actions = subactions(expr);
    if (actions.length === 0) return read(part);
    for (const guard of parts) if (!actions.includes(guard)) read({ expr: guard, frames });
    const assigned = new Set<number>();
    for (const variable of actions.flatMap((action) => visit({ expr: action, frames }))) {
      // a second assignment is a guard
      if (expr.kind === "forall" || (expr.kind === "and" && assigned.has(variable))) cone.add(variable);
      assigned.add(variable);
    }
    return [...assigned];
  };
  for (const expr of [next, ...fairness]) if (expr !== null) visit({ expr, frames: [] });
  for (const { expr } of [...checks, ...liveness]) read({ expr, frames: [] });
  for (const variable of cone) for (const input of inputs[variable]) cone.add(input);
  return cone;
}
