import type { Expr } from "../../core/ir/ir.ts";
import type { ActionLabel } from "../../core/trace/trace.ts";
import type { Value } from "../../core/value/value.ts";
import { EvaluationError, type Evaluator } from "../evaluator/index.ts";

/** Returns a result for a state, or null to go on. `values` is overwritten afterwards. */
export type StepTest<T> = (values: readonly Value[], action: () => ActionLabel) => T | null;

/** Ends the enumeration. */
const found = Symbol("found");

/**
 * Returns the first result of `test` on the successors of `from`, or on the initial states if that is null. It stores no
 * state, since there may be more than fit in memory. Throws `EvaluationError` if the action fails before. An action has
 * no arguments if one of them has no value.
 */
export function findStep<T>(
  evaluator: Evaluator,
  action: Expr,
  from: readonly Value[] | null,
  test: StepTest<T>,
): T | null {
  let result: T | null = null;
  const visit = (values: readonly Value[], label: () => ActionLabel): void => {
    result = test(values, label);
    if (result !== null) throw found;
  };
  const withoutArguments = (values: readonly Value[], label: number): void => {
    const { name, span } = evaluator.labels[label];
    visit(values, () => ({ name, span, arguments: [] }));
  };
  try {
    try {
      evaluator.visitLabelled(action, from, visit);
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      if (from === null) evaluator.visitInitial(action, withoutArguments);
      else evaluator.visitSuccessors(action, from, withoutArguments);
    }
  } catch (thrown) {
    if (thrown !== found) throw thrown;
  }
  return result;
}
