// TLC evaluates each condition on a cycle in all reachable states and steps, and reports its errors. A monitor evaluates
// one only where the rest of the violation is possible, and never evaluates a formula that it omits. These functions find
// the predicates that it may skip.
import { bind } from "../../../core/ir/build.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Evaluator } from "../../../semantics/evaluator/index.ts";
import type { Conditions } from "../../../semantics/temporal/conditions.ts";
import { atomsOf, type Formula, type FormulaTable } from "../../../semantics/temporal/formula.ts";
import { NotCheckable } from "../../../semantics/temporal/quantifier-scopes.ts";
import { Translator } from "../../../semantics/temporal/translate.ts";
import type { Quantified } from "./conjuncts.ts";
import { type Violation, violationOf } from "./violation.ts";

export type CycleConditions = Pick<Violation, "strong" | "recurring" | "persistent" | "omitted">;

/** Returns the conditions as predicates of a state or a step. */
export function predicatesOf(conditions: CycleConditions, table: FormulaTable): readonly Formula[] {
  const { strong, recurring, persistent, omitted } = conditions;
  return [...recurring, ...persistent, ...[...strong, ...omitted].flatMap((f) => predicatesIn(f, table))];
}

/** Returns the largest parts without a temporal operator. Those of one junction stay together, since one may guard the next. */
function predicatesIn(f: Formula, table: FormulaTable): readonly Formula[] {
  if (f.kind === "true" || f.kind === "false") return [];
  if (f.kind === "strong") return [table.and([f.enabled, f.taken])];
  if (f.kind === "always" || f.kind === "eventually") return predicatesIn(f.body, table);
  if ((f.kind !== "and" && f.kind !== "or") || !f.temporal) return [f];
  const predicate = table[f.kind](f.items.filter(({ temporal }) => !temporal));
  return [predicate, ...f.items.filter(({ temporal }) => temporal)].flatMap((item) => predicatesIn(item, table));
}

/** Returns the predicates of the temporal conjuncts that precede a predicate. The tableau evaluates them even where that
 *  is false, whereas the monitor tests it first. */
function beforeGuards(f: Formula, table: FormulaTable): readonly Formula[] {
  if (f.kind === "always" || f.kind === "eventually") return beforeGuards(f.body, table);
  if (f.kind !== "and") return [];
  const guard = f.items.findLastIndex(({ temporal }) => !temporal);
  return f.items.flatMap((item, i) => (item.temporal && i < guard ? predicatesIn : beforeGuards)(item, table));
}

/** Returns the predicates of a negated property that its monitor may skip. A monitor with a single condition, and no
 *  other part of the violation, evaluates it everywhere. */
export function unevaluatedConditions(conditions: Conditions, table: FormulaTable): readonly Formula[] {
  const predicates = [...predicatesOf(violationOf(conditions), table), ...beforeGuards(conditions.rest, table)];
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
