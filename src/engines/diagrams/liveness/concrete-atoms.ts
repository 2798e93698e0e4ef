// The atoms of temporal formulas under the explicit evaluator, which confirms their errors and cross-checks their terms.
import { Disagreement } from "../../shared/cross-check/disagreement.ts";
import { printValue } from "../../../core/value/print.ts";
import { sameState } from "../../../core/value/state-map.ts";
import {
  EvaluationError,
  evaluationDiagnostic,
  type Evaluator,
  isUnlistable,
} from "../../../semantics/evaluator/index.ts";
import { Unsupported } from "../../../../encodings/tla/index.ts";
import type { Atom } from "../../../semantics/temporal/translate.ts";
import { spend, ticks, tuning, workwatch } from "../../../runtime/index.ts";
import type { State } from "../../shared/states/expander.ts";
import { not, type Term, TRUE } from "../../../solver/term/term-table.ts";
import type { Transition } from "../circuit.ts";
import type { ConcreteSteps } from "../../shared/states/concrete-steps.ts";
import type { Domains } from "../../../../encodings/finite-domains/domains.ts";
import { ZERO } from "../node-table.ts";
import type { Vector } from "../state-sets.ts";
import type { Predicates } from "./predicates.ts";
import type { Pausable, Workspace } from "./workspace.ts";

/** Evaluates an atom on a step. Throws `EvaluationError`, or `Unsupported` at a limit of the explicit evaluator. */
export function truthOn(evaluator: Evaluator, { expr, ofStep, change }: Atom, state: State, next: State): boolean {
  spend(ticks.state);
  if (ofStep && change !== null && sameState(state, next)) return false;
  if (ofStep && change === "every") return true;
  try {
    const value = ofStep ? evaluator.step(expr, state, next) : evaluator.state(expr, state);
    if (typeof value === "boolean") return value;
    const details = { operator: "a temporal formula", value: printValue(value) };
    throw new EvaluationError(evaluationDiagnostic("E510", details, expr.span));
  } catch (error) {
    if (error instanceof EvaluationError && (error.diagnostic.limit === true || isUnlistable(error.diagnostic)))
      throw new Unsupported(error.diagnostic.message, error.diagnostic.span);
    throw error;
  }
}

/**
 * Compares the relation of each encoded atom with the explicit evaluator, on steps of all transitions, whether they lie
 * on a cycle or not. It draws a state for each transition and for each value of each state predicate, and then uniformly.
 * Throws `Disagreement` or `Unsupported`.
 */
export function* crossCheckAtoms(
  space: Workspace,
  predicates: Predicates,
  domains: Domains,
  steps: ConcreteSteps,
): Pausable<void> {
  const { circuit } = space.sets.relations;
  const transitions = circuit.transitions.filter(({ writes }) => writes.size > 0);
  const satisfies = ({ vectors: [from, to] }: Step, transition: Transition | null, term: Term): boolean =>
    from !== null && to !== null && space.sets.relations.relates(space.relationOf({ transition, term }), from, to);
  const compare = (step: Step, transition: Transition | null): void => {
    for (const [index, { holds, fails }] of predicates.encodedOn(transition)) {
      if (satisfies(step, transition, fails)) continue; // an evaluation that reaches it has been reported
      const atom = predicates.atoms[index];
      const truth = unlessFailing(() => truthOn(steps.tools.evaluator, atom, step.states[0], step.states[1]));
      if (
        truth !== null &&
        satisfies(step, transition, holds) === truth &&
        satisfies(step, transition, not(holds)) !== truth
      )
        continue;
      const variables = steps.tools.problem.program.variables.map(({ name }) => name);
      const states = step.states.slice(0, atom.ofStep ? 2 : 1).map((values) => ({ values, action: null }));
      throw new Disagreement("the diagram has a wrong value for a part of a temporal formula", { variables, states });
    }
  };
  const testFrom = (set: number, among: readonly Transition[], stepsOfEach: number): void => {
    if (set === ZERO) return;
    const vector = space.sets.draw(set, steps.random);
    const state = domains.decode(vector);
    const stepTo = (next: State): Step => ({ states: [state, next], vectors: [vector, domains.encode(next)] });
    compare(stepTo(state), null);
    const successors = among.length === 0 ? [] : steps.expand(state, false).states.map(stepTo);
    for (const transition of among) {
      const own = successors.filter((step) => satisfies(step, transition, TRUE));
      for (let i = 0; i < stepsOfEach && own.length > 0; i++)
        compare(own.splice(Math.floor(steps.random() * own.length), 1)[0], transition);
    }
  };
  const where = (term: Term, transition?: Transition): number =>
    space.sets.image(space.reachable, space.sets.relations.test({ term, transition }));
  for (const { holds } of predicates.encodedOn(null).values()) {
    for (const term of [holds, not(holds)]) testFrom(where(term), [], 0);
    yield* space.pause();
  }
  for (const transition of transitions) {
    testFrom(where(transition.isKept, transition), [transition], 2);
    yield* space.pause();
  }
  const { min, max, work } = tuning.diagrams.samples;
  const wanted = Math.min(max, min * Number(space.sets.count(space.reachable)));
  const worked = workwatch();
  for (let drawn = 0; drawn < wanted && (drawn === 0 || worked() < work); drawn++)
    testFrom(space.reachable, transitions, 1);
}

/** A state and its successor, as values and as vectors. */
interface Step {
  readonly states: readonly [State, State];
  readonly vectors: readonly [Vector | null, Vector | null];
}

function unlessFailing(evaluate: () => boolean): boolean | null {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}
