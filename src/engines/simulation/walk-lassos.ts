// Checks temporal properties during simulation. A finite walk is turned into lassos (infinite behaviours that end in a
// loop), on which the formulas are evaluated.
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { StateMap } from "../../core/value/state-map.ts";
import { createAfterAssumptions, EvaluationError } from "../../semantics/evaluator/index.ts";
import { randomFrom } from "../../semantics/evaluator/runtime/random.ts";
import { type Lasso, lassoEvaluator, NoMeaning } from "../../semantics/lasso/evaluate-lasso.ts";
import { confirmLasso } from "../../semantics/lasso/index.ts";
import { NotCheckable } from "../../semantics/temporal/quantifier-scopes.ts";
import { requireConstantRegisters } from "../../semantics/temporal/require-constant-registers.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import type { State } from "../shared/states/expander.ts";

/** Returns a test of the temporal properties on three lassos of a walk: stuttering in a random state, its longest
 *  cycle, and stuttering in its last state. The test returns null if none is both fair and a violation. It calls
 *  `labelled`, for the walk as a trace with action labels, only to report one. */
export function lassoTest(
  problem: Problem,
  seed: number,
): (walk: readonly State[], labelled: () => Trace) => Verdict | null {
  if (problem.liveness.length === 0) return () => null;
  const { evaluator, atLevel } = createAfterAssumptions(problem.program, { seed });
  const satisfies = lassoEvaluator(problem.program, evaluator, atLevel);
  const formulas = [...problem.fairness, ...problem.liveness.map(({ expr }) => expr)];
  const random = randomFrom(seed);
  return (walk, labelled) => {
    const stuttering = (loop: number): Lasso => ({ states: walk.slice(0, loop + 1), loop });
    try {
      for (const e of formulas) requireConstantRegisters(problem.program, e);
      const lassos = [stuttering(Math.floor(random() * walk.length)), longestCycle(walk), stuttering(walk.length - 1)];
      for (const lasso of lassos) {
        if (!problem.fairness.every((condition) => satisfies(lasso, condition))) continue;
        const property = problem.liveness.find(({ expr }) => !satisfies(lasso, expr));
        if (property === undefined) continue;
        return confirmLasso(problem, property, traceOf(lasso, labelled()), seed);
      }
      return null;
    } catch (error) {
      if (!(error instanceof EvaluationError || error instanceof NoMeaning || error instanceof NotCheckable))
        throw error;
      const detail = `a temporal formula cannot be evaluated on a walk: ${error.message}`;
      return { kind: "unknown", depth: -1, reason: "incomplete", detail };
    }
  };
}

/** Cuts the walk's trace to the lasso. `back` is the action that closes the loop, or null for stuttering. */
function traceOf(lasso: Lasso, { variables, states }: Trace): Trace {
  const end = lasso.states.length;
  const back = lasso.loop === end - 1 ? null : states[end].action;
  return { variables, states: states.slice(0, end), loop: lasso.loop, back };
}

/** Returns the lasso with the longest cycle in a walk; if no state repeats, stuttering in the first state. */
function longestCycle(walk: readonly State[]): Lasso {
  const firstVisits = new StateMap<number>();
  let [loop, end] = [0, 1];
  walk.forEach((state, i) => {
    const firstVisit = firstVisits.get(state);
    if (firstVisit === undefined) firstVisits.set(state, i);
    else if (i - firstVisit > end - loop) [loop, end] = [firstVisit, i];
  });
  return { states: walk.slice(0, end), loop };
}
