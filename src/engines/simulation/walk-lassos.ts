import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { StateMap } from "../../core/value/state-map.ts";
import { createLevelled, EvaluationError } from "../../eval/explicit/index.ts";
import { randomFrom } from "../../eval/explicit/runtime/random.ts";
import { type Lasso, lassoEvaluator, NoMeaning } from "../../eval/lasso/evaluate-lasso.ts";
import { confirmLasso } from "../../eval/lasso/index.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import type { State } from "../../search/expander.ts";

/** Returns a test of the temporal properties on three lassos of a walk: its longest cycle, and stuttering in its last
 *  state and in a random one. The test returns null if none is both fair and a violation. */
export function lassoTest(
  problem: Problem,
  seed: number,
): (walk: readonly State[], labelled: () => Trace) => Verdict | null {
  if (problem.liveness.length === 0) return () => null;
  const { evaluator, atLevel } = createLevelled(problem.program, { seed });
  const satisfies = lassoEvaluator(problem.program, evaluator, atLevel);
  const random = randomFrom(seed);
  return (walk, labelled) => {
    const stuttering = (loop: number): Lasso => ({ states: walk.slice(0, loop + 1), loop });
    try {
      for (const lasso of [
        stuttering(Math.floor(random() * walk.length)),
        longestCycle(walk),
        stuttering(walk.length - 1),
      ]) {
        if (!problem.fairness.every((condition) => satisfies(lasso, condition))) continue;
        const property = problem.liveness.find(({ expr }) => !satisfies(lasso, expr));
        if (property === undefined) continue;
        const [{ variables, states }, end] = [labelled(), lasso.states.length];
        const back = lasso.loop === end - 1 ? null : states[end].action;
        return confirmLasso(
          problem,
          property,
          { variables, states: states.slice(0, end), loop: lasso.loop, back },
          seed,
        );
      }
      return null;
    } catch (error) {
      if (!(error instanceof EvaluationError || error instanceof NoMeaning)) throw error;
      const detail = `a temporal formula cannot be evaluated on a walk: ${error.message}`;
      return { kind: "unknown", depth: -1, reason: "incomplete", detail };
    }
  };
}

/** Returns the lasso with the longest cycle in a walk; if no state repeats, stuttering in the first state. */
function longestCycle(walk: readonly State[]): Lasso {
  const firsts = new StateMap<number>();
  let [loop, end] = [0, 1];
  walk.forEach((state, i) => {
    const first = firsts.get(state);
    if (first === undefined) firsts.set(state, i);
    else if (i - first > end - loop) [loop, end] = [first, i];
  });
  return { states: walk.slice(0, end), loop };
}
