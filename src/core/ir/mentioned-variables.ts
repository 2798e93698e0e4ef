import type { Argument, Program, VariableId } from "./ir.ts";
import { evaluatedParts, reachable } from "./reachable.ts";

/** The variables that `e` mentions, itself or through the definitions that it names. */
export function mentionedVariables(program: Program, e: Argument): ReadonlySet<VariableId> {
  const found = new Set<VariableId>();
  for (const part of reachable(e, (x) => evaluatedParts(x, program)))
    if (part.kind === "variable") found.add(part.variable);
  return found;
}
