import { mayHaveOther, mayReadRegister } from "../../core/ir/effects.ts";
import { mayDependOnOrder } from "../../core/ir/equivariance.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { StateMap } from "../../core/value/state-map.ts";
import type { Value } from "../../core/value/value.ts";
import { abandonAfter, spend, ticks, tuning } from "../../runtime/index.ts";
import { Asymmetry, EvaluationError, type Evaluator } from "../../semantics/evaluator/index.ts";
import { trustedView } from "../../semantics/verdict/restriction.ts";
import type { SearchTools } from "../shared/states/search-tools.ts";
import { type Permutation, permute } from "../shared/symmetry/symmetry.ts";

const isUnrepeatable = mayHaveOther(["assert", "outside", "print"]);

/** A VIEW need only be valid for the reachable states, but SYMMETRY applies it to their renamings too. So the two together
 *  require a symmetric set of initial states, which `boss = CHOOSE n \in Node : TRUE` does not give. Returns null only if
 *  there is no trusted VIEW, or the set is known to be symmetric. Precondition: `asymmetricConstant` has found nothing. */
export function asymmetricInit(tools: SearchTools, generators: readonly Permutation[]): Asymmetry | null {
  const { program, init } = tools.problem;
  if (init === null || trustedView(tools.problem) === null) return null;
  if (!mayDependOnOrder(program, init) && !mayReadRegister(program, init)) return null;
  const undecided = new Asymmetry("Init perhaps", init.span);
  if (isUnrepeatable(program, init)) return undecided;
  const endDiversion = tools.divertWarnings(() => {});
  try {
    const test = (): boolean => tools.muted(() => isSymmetric(init, tools.evaluator, generators));
    const answer = abandonAfter(tuning.symmetry.initialStates.seconds, test);
    if (answer === true) return null;
    return answer === false ? new Asymmetry("Init", init.span) : undecided;
  } catch (error) {
    if (error instanceof EvaluationError) return null; // the search reports it
    throw error;
  } finally {
    endDiversion();
  }
}

function isSymmetric(init: Expr, evaluator: Evaluator, generators: readonly Permutation[]): boolean {
  const initial = new StateMap<true>();
  evaluator.visitInitial(init, (state) => {
    spend(ticks.state + state.length * ticks.variable);
    initial.set(state.slice(), true);
  });
  const isInitial = (state: readonly Value[], by: Permutation): boolean =>
    initial.get(state.map((value) => permute(value, by))) === true;
  return [...initial.entries()].every(([state]) => generators.every((by) => isInitial(state, by)));
}
