import { createAfterAssumptions, type Evaluator, EvaluationError, Judge } from "../../semantics/evaluator/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/value.ts";
import { Budget } from "../../runtime/index.ts";
import { throwLimit } from "./fault.ts";
import { StateMap } from "../../core/value/state-map.ts";
import type { Layer } from "../../../encodings/unrolling/symbolic-states.ts";

/** The states after exactly 0, 1, ..., `depth` steps, as the explicit evaluator enumerates them; the counterpart of
 *  `symbolicLayers`. Ends after a layer that fails or has more than `limit` states. Throws `LimitReached` once the
 *  budget is spent. */
export function explicitLayers(
  problem: Problem,
  depth: number,
  limit: number,
  budget = new Budget(),
): readonly Layer[] {
  const { init, next } = problem;
  if (init === null || next === null) return [];
  const { evaluator, atLevel } = createAfterAssumptions(problem.program);
  const judge = new Judge(problem, evaluator);
  const kept = (values: readonly Value[], before: readonly Value[] | null, level: number): boolean => {
    budget.look(0);
    atLevel(level);
    const holds = judge.allowsState(values, throwLimit);
    atLevel(level - 1); // also of the search for more states, which goes on afterwards
    const holdsStep = before === null || judge.allowsStep(before, values, throwLimit);
    return holds && holdsStep;
  };
  const layers: Layer[] = [];
  let states = new StateMap<boolean>(); // to whether the state is expanded
  const begun = attempt(() => evaluator.visitInitial(init, (values) => add(states, values, kept(values, null, 1))));
  if (!begun) return [];
  for (let k = 0; ; k++) {
    const listed = [...states.entries()].map(([values]) => values);
    if (k === depth || listed.length > limit) {
      layers.push({ states: listed.slice(0, limit), truncated: listed.length > limit, fails: false, deadlocks: false });
      return layers;
    }
    const following = new StateMap<boolean>();
    atLevel(k + 1);
    const { fails, deadlocks } = expand(evaluator, next, states, following, (after, before) =>
      kept(after, before, k + 2),
    );
    layers.push({ states: listed, truncated: false, fails, deadlocks: deadlocks && !fails });
    if (fails || following.size === 0) return layers;
    states = following;
  }
}

type StepFilter = (values: readonly Value[], before: readonly Value[]) => boolean;

function expand(
  evaluator: Evaluator,
  next: Expr,
  states: StateMap<boolean>,
  into: StateMap<boolean>,
  kept: StepFilter,
): { readonly fails: boolean; readonly deadlocks: boolean } {
  let fails = false;
  let deadlocks = false;
  for (const [values, expanded] of states.entries()) {
    if (!expanded) continue;
    let successors = 0;
    const listed = attempt(() =>
      evaluator.visitSuccessors(next, values, (after) => {
        successors++;
        add(into, after, kept(after, values));
      }),
    );
    fails ||= !listed;
    deadlocks ||= listed && successors === 0;
  }
  return { fails, deadlocks };
}

function add(states: StateMap<boolean>, values: readonly Value[], expanded: boolean): void {
  const known = states.get(values);
  if (known !== true) states.set(known === undefined ? values.slice() : values, expanded);
}

/** False when evaluating fails; a limit of Talus is thrown on. */
function attempt(run: () => void): boolean {
  try {
    run();
    return true;
  } catch (error) {
    if (error instanceof EvaluationError && error.diagnostic.limit !== true) return false;
    throw error;
  }
}
