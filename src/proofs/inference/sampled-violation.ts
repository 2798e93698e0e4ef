import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { TraceState } from "../../core/trace/trace.ts";
import { sameState } from "../../core/value/state-map.ts";
import { Probe } from "../../engines/shared/cross-check/probe.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { confirm, ReplayRefused } from "../../semantics/verdict/confirm.ts";
import { type Counterexample, isCounterexample } from "../../semantics/verdict/verdict.ts";
import type { State } from "./sample/sample.ts";

/**
 * Returns the path to a sampled state as a counterexample, up to its first state in which an invariant is false or
 * undefined. Returns null unless it replays on the problem as it is written: the sample chooses from a part of Nat, and
 * ignores the level.
 */
export function sampledViolation(problem: Problem, last: State): Counterexample | null {
  const path: State[] = [];
  for (let state: State | null = last; state !== null; state = state.parent) path.unshift(state);
  const probe = new Probe(problem);
  const states: TraceState[] = [];
  for (const state of path) {
    states.push({ values: state.values, action: actionInto(state) });
    for (const check of checksOf(problem, "required", "state")) {
      const truth = probe.truth(check, states.length, state.values);
      if (truth === true || truth === undefined) continue;
      const trace = { variables: problem.program.variables.map(({ name }) => name), states };
      const claim = { kind: truth === false ? "violated" : "evaluation-error", check } as const;
      try {
        const verdict = abandonAfter(tuning.prove.errors.replay, () => confirm(problem, trace, claim));
        return verdict !== undefined && isCounterexample(verdict) ? verdict : null;
      } catch (error) {
        if (error instanceof ReplayRefused) return null;
        throw error;
      }
    }
  }
  return null;
}

function actionInto({ parent, values, constants }: State): TraceState["action"] {
  const steps = parent === null ? [] : constants.labelledSuccessors(parent.values);
  return steps.find((step) => sameState(step.values, values))?.action ?? null;
}
