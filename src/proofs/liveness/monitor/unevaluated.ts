// TLC evaluates each condition on a cycle in all reachable states and steps, and reports its errors. A monitor evaluates
// one only where the rest of the violation is possible. These functions find the conditions that it may skip.
import { bind } from "../../../core/ir/build.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Evaluator } from "../../../semantics/evaluator/index.ts";
import type { Conditions } from "../../../semantics/temporal/conditions.ts";
import { atomsOf, type Formula, type FormulaTable } from "../../../semantics/temporal/formula.ts";
import { NotCheckable } from "../../../semantics/temporal/quantifier-scopes.ts";
import { Translator } from "../../../semantics/temporal/translate.ts";
import type { Quantified } from "./conjuncts.ts";

export type CycleConditions = Pick<Conditions, "strong" | "recurring" | "persistent">;

/** Returns the conditions as predicates of a state or a step. */
export function predicatesOf({ strong, recurring, persistent }: CycleConditions, table: FormulaTable): Formula[] {
  return [...recurring, ...persistent, ...strong.map(({ enabled, taken }) => table.and([enabled, taken]))];
}

/** Returns the predicates of a negated property that its monitor may skip. A monitor with a single condition, and no
 *  other part of the violation, evaluates it everywhere. */
export function unevaluatedConditions(conditions: Conditions, table: FormulaTable): readonly Formula[] {
  const predicates = predicatesOf(conditions, table);
  return predicates.length === 1 && conditions.rest.kind === "true" ? [] : predicates;
}

/** Returns the fairness conjuncts that the proof of safety has not evaluated as parts of Next. */
export function unevaluatedFairness(
  { program, next }: Problem,
  fairness: readonly Quantified[],
  evaluator: Evaluator,
): readonly Quantified[] {
  const translator = new Translator(program, evaluator, next);
  return fairness.filter(({ bindings, expr }) => {
    try {
      const atoms = atomsOf(translator.translate(bind("forall", bindings, expr), true));
      return !atoms.every((atom) => translator.evaluable.has(atom));
    } catch (error) {
      if (error instanceof NotCheckable) return true;
      throw error;
    }
  });
}
