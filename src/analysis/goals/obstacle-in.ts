import { checksOf } from "../../core/ir/checks-of.ts";
import { mayHaveOther, mayReadRegister, writesRegister } from "../../core/ir/effects.ts";
import type { Check, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { isResumable } from "../../engines/simulation/is-resumable.ts";
import { searchedExpressions } from "../../engines/shared/states/aspect.ts";
import { readsDeadlockFlag } from "../../engines/shared/states/hidden-input.ts";
import { problemOfGoals } from "./goal.ts";

const isUnrepeatable = mayHaveOther(["print", "assert", "outside", "write-file", "config", "property", "level"]);

/** Says why a search for a goal with these negations could see other behaviours than the run does; null if it cannot.
 *  That search evaluates the constraints twice and the checks never, and does not check for deadlock. */
export function obstacleIn(problem: Problem, negations: readonly Check[]): string | null {
  const { program, checks, liveness, view } = problem;
  const alone = problemOfGoals(problem, negations);
  if (problem.checkDeadlock && readsDeadlockFlag(alone))
    return "the spec or the witness reads whether deadlock is checked";
  if (isResumable(alone)) return null;
  if (checksOf(problem, "restriction").some(({ expr }) => isUnrepeatable(program, expr)))
    return "a constraint depends on the search, or changes it";
  const writes = ({ expr }: NamedExpr): boolean => writesRegister(program, expr);
  if (negations.some(writes)) return "the witness calls TLCSet";
  const dropped = [...checks, ...liveness, ...(view === null ? [] : [view])];
  const readsRegister = searchedExpressions(alone).some((e) => mayReadRegister(program, e));
  return readsRegister && dropped.some(writes) ? "a check sets a register that the search may read" : null;
}
