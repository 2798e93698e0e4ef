import type { Argument, Program, VariableId } from "./ir.ts";
import { evaluatedParts, reachable } from "./reachable.ts";

/** Returns the variables that `e` mentions, directly or through the definitions that it uses. */
export function mentionedVariables(program: Program, e: Argument): ReadonlySet<VariableId> {
  const found = new Set<VariableId>();
  for (const part of reachable(e, (x) => evaluatedParts(x, program)))
    if (part.kind === "variable") found.add(part.variable);
  return found;
}
