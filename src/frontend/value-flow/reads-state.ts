import { children } from "../../core/ir/children.ts";
import type { Argument } from "../../core/ir/ir.ts";
import type { Interpreter } from "./interpreter.ts";
import { lookup, type FlowScope } from "./scope.ts";

/** Whether an expression depends on a variable, also through its parameters and the sets of its bound variables. */
export function readsState(interpreter: Interpreter, e: Argument, scope: FlowScope | null): boolean {
  interpreter.step(0); // counts towards the analysis's work limit
  if (e.kind === "variable") return true;
  if (e.kind === "apply" && interpreter.program.definitions[e.definition].level > 0) return true;
  const meaning = e.kind === "local" || e.kind === "apply-local" ? lookup(e.id, scope) : null;
  // a parameter or LET definition stands for its expression, and a bound variable for the set that it ranges over
  const source = meaning?.kind === "bound" ? meaning.source : meaning;
  if (source !== null && readsState(interpreter, source.expr, source.scope)) return true;
  return children(e).some((part) => readsState(interpreter, part, scope));
}
