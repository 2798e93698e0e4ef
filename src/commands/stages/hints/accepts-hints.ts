import { mayHave } from "../../../core/ir/effects.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { isResumable } from "../../../engines/simulation/is-resumable.ts";
import { searchedExpressions } from "../../../engines/shared/states/aspect.ts";
import { dependsOnOrder, mayFailByOrder } from "../../../engines/shared/states/hidden-input.ts";

const seesSearch = mayHave(["exit", "config"]);

/** The precondition of hints: the spec cannot tell which search evaluates it, or in which order. A POSTCONDITION can,
 *  since it is evaluated after the search. */
export function acceptsHints(problem: Problem): boolean {
  const { program, init, next, postcondition } = problem;
  if (init === null || next === null || postcondition !== null) return false;
  if (searchedExpressions(problem).some((e) => seesSearch(program, e))) return false;
  return isResumable(problem) && !dependsOnOrder(problem) && !mayFailByOrder(problem);
}
