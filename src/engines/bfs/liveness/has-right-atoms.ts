import type { State } from "../../shared/states/expander.ts";
import type { AtomPlan } from "./atom-plan.ts";

/** A state, and the bits of NOTE(atoms) that belong to it or to the step into it. */
export interface WithBits {
  readonly state: State;
  readonly has: (bit: number) => boolean;
}

/** Whether each atom that was decided in a state, or on a step from it, has the value that the explicit evaluator gives it.
 *  Throws `EvaluationError`. */
export function hasRightAtoms({ bits, formulas }: AtomPlan, source: WithBits, steps: readonly WithBits[]): boolean {
  const { evaluator, translator } = formulas;
  return bits.every((place, atom) => {
    if (place === undefined || !source.has(place.group)) return true;
    const { expr, ofStep, change } = translator.atoms[atom];
    if (!ofStep) return evaluator.state(expr, source.state) === source.has(place.bit);
    const enabled = place.enabled === undefined ? undefined : bits[place.enabled];
    if (enabled !== undefined && !source.has(enabled.bit)) return true;
    const isNegated = place.isNegated === true;
    if (change === null && evaluator.step(expr, source.state, source.state) !== isNegated) return false;
    return steps.every(
      ({ state, has }) => evaluator.step(expr, source.state, state) === (has(place.bit) !== isNegated),
    );
  });
}
