import type { Span } from "../../base/span.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { close } from "../../frontend/config/part.ts";
import { spend, ticks } from "../../runtime/index.ts";
import { createLevelled, truthOf } from "../../semantics/evaluator/index.ts";
import { sourceText } from "../../semantics/problem/source-text.ts";
import { isMachineClosed, subactionsOf } from "../../semantics/temporal/is-machine-closed.ts";
import { makeScene } from "../explain/scene.ts";
import { conditionsIn } from "../explain/why-fair.ts";
import { sampleWithin } from "../growth/sampling.ts";
import { type Effort, type State, visitStates } from "./visit-states.ts";

/** A fairness condition whose action is enabled in a reachable state, from which no step of Next takes it. */
export interface StrayFairness {
  /** The span of the condition. */
  readonly span: Span;
  readonly action: string;
  /** The fewest steps that lead to such a state. */
  readonly steps: number;
}

/**
 * Returns the stray WF and SF conditions of the spec, one instance for each place. Such a condition cannot force a step
 * in that state, so it can only exclude the behaviours that stay there or keep returning (*Specifying Systems*, 8.9.2).
 * An action that merely has more steps than Next allows is not reported.
 */
export function strayFairness(problem: Problem, sources: Sources, effort: Effort): readonly StrayFairness[] {
  const { program, next, fairness } = problem;
  if (next === null || fairness.length === 0) return [];
  const levelled = createLevelled(program);
  const { evaluator } = levelled;
  const isClosed = (): boolean => isMachineClosed(problem, evaluator);
  if (sampleWithin(effort.budget, effort.workSeconds, isClosed) !== false) return [];
  const instancesIn = (state: State) => {
    const isSubaction = subactionsOf(program, next, evaluator);
    return fairness
      .flatMap((expr) => conditionsIn(makeScene(program, sources, state, null, 1), { expr, frames: [] }))
      .filter((condition) => condition !== null)
      .filter(({ action, possible }) => !isSubaction(action, possible))
      .map(({ action, possible, step }) => ({
        action,
        possible: close(possible),
        step: close(step),
        span: step.expr.span,
      }));
  };
  const truth = (expr: Expr, state: State, successor: State | null): ReturnType<typeof truthOf> => {
    spend(ticks.state);
    return truthOf(evaluator, { name: "fairness", expr, span: expr.span }, state, successor);
  };
  const found = new Map<Span, StrayFairness>();
  let instances: ReturnType<typeof instancesIn> | undefined;
  visitStates(problem, levelled, effort, (state, successors, steps) => {
    instances ??= instancesIn(state);
    for (const { action, possible, step, span } of instances) {
      if (found.has(span) || truth(possible, state, null) !== true) continue;
      if (successors.every((successor) => truth(step, state, successor) === false))
        found.set(span, { span, action: sourceText(action, sources), steps });
    }
    return instances.some(({ span }) => !found.has(span));
  });
  return [...found.values()];
}
