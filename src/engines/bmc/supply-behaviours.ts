// Random walks miss the states behind a narrow condition, such as `x \in Nat /\ 3 * x = 2100`. The solver finds
// behaviours that reach them, and the explicit evaluator recomputes these, so that the cross-check can walk on from
// there.
import type { Assignment } from "../../solver/term/assignment.ts";
import type { Probe } from "../shared/cross-check/index.ts";
import type { Trace, TraceState } from "../../core/trace/trace.ts";
import { keyOf } from "../../semantics/actions/index.ts";
import { isUnsupported, type Machine, type Step } from "../../../encodings/tla/index.ts";
import { partsOf } from "../../../encodings/tla/values/parts.ts";
import { fittingBehaviours } from "../../semantics/verdict/confirm-totals.ts";
import type { Term } from "../../solver/term/term-table.ts";
import { choicesOf, concreteStates, type Unrolling } from "./target-search.ts";

/** Returns conditions on a step that no walk meets: it takes a new action, or gives a variable a new scalar value. */
export function uncoveredGoals({ m, strings }: Machine, step: Step, walks: readonly Trace[]): readonly Term[] {
  const visited = walks.flatMap(({ states }) => states);
  const taken = new Set(visited.flatMap(({ action }) => (action === null ? [] : [keyOf(action)])));
  const untaken = new Map<string, Term[]>();
  for (const { guard, value } of step.labels)
    if (value !== null && !taken.has(keyOf(value)))
      untaken.set(keyOf(value), [...(untaken.get(keyOf(value)) ?? []), guard]);
  const newValues = step.state.flatMap((sym, variable) => {
    if (sym === null || (sym.kind !== "choice" && sym.kind !== "union")) return [];
    const seen = new Set(visited.map(({ values }) => values[variable]));
    return partsOf(sym).flatMap((part) =>
      (part.value.kind === "choice" ? part.value.alternatives : [part]).flatMap(({ guard, value }) => {
        const isScalar = value.kind === "ground" && (typeof value.value !== "object" || value.value.kind === "model");
        const isNew = isScalar && !seen.has(value.value) && strings?.fresh.has(value.value) !== true;
        return isNew ? [m.terms.and(part.guard, guard)] : [];
      }),
    );
  });
  return [...[...untaken.values()].map((guards) => m.terms.any(guards)), ...newValues];
}

/** Returns the behaviour of a model as the explicit evaluator computes it from Init; null if it finds none. */
export function behaviourOf(unrolling: Unrolling, model: Assignment, probe: Probe): readonly TraceState[] | null {
  const { problem, machine, steps } = unrolling;
  if (problem.init === null) return null;
  try {
    const outline = { variables: [], states: concreteStates(unrolling, model) };
    const chosen = choicesOf(machine, steps, model);
    // a copy, so that a costly replay does not stop the probe from evaluating Init
    const found = probe.attempt({ ...problem.init }, () => fittingBehaviours(problem, probe.levelled, outline, chosen));
    const [states] = Array.isArray(found) ? found : [];
    return states === undefined ? null : outline.states.map((state, i) => ({ ...state, values: states[i] }));
  } catch (error) {
    if (isUnsupported(error)) return null;
    throw error;
  }
}
