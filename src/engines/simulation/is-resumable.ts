import { builtin, compositionProperty } from "../../core/ir/builtins.ts";
import type { Argument, Problem } from "../../core/ir/ir.ts";
import { evaluatedParts } from "../../core/ir/reachable.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { searchedExpressions } from "../../search/aspect.ts";

/** The precondition of guided search and minimization: a walk can be resumed from a state and its depth alone. It fails
 *  for every operator with an effect that is not allowed here: registers, statistics, random values, file output. */
export function isResumable(problem: Problem): boolean {
  return !searchedExpressions({ ...problem, view: null }).some((e) => hasEffect(problem.program, e));
}

/** Whether the expression may read `TLCGet("level")`. */
export const readsLevel = reaches((e) => calls(e, "TLCGet", ["level"]));

/** `TLCSet("exit", ...)` is TRUE whatever its argument, which usually reads the clock. */
const isExit = (e: Argument): boolean => calls(e, "TLCSet", ["exit"]);

const hasEffect = reaches(
  (e) =>
    e.kind === "builtin" &&
    builtin(e.operator).effect !== undefined &&
    !["Print", "PrintT", "Assert"].includes(e.operator) &&
    !calls(e, "TLCGet", ["level", "config", compositionProperty]) &&
    !isExit(e),
  (e, program) => (isExit(e) ? [] : evaluatedParts(e, program)),
);

function calls(e: Argument, operator: string, keys: readonly unknown[]): boolean {
  if (e.kind !== "builtin" || e.operator !== operator) return false;
  const [key] = e.arguments;
  return key.kind === "literal" && keys.includes(key.value);
}
