import { remember } from "../../base/remember.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { createEvaluator, EvaluationError } from "../../eval/explicit/index.ts";
import { configDiagnostic } from "../../frontend/config/catalogue.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { metered, tuning } from "../../runtime/index.ts";

/** Warns of each ASSUME of an instantiated module that evaluates to FALSE (W341). TLC checks none of them, so one that
 *  cannot be evaluated within its budget is not an error. */
export const falseInstanceAssumptions: (lowered: Lowered) => readonly Diagnostic[] = remember(
  evaluateAll,
  new WeakMap(),
);

function evaluateAll({ program, instances }: Lowered): readonly Diagnostic[] {
  if (instances.assumptions.length === 0) return [];
  const definitions = [...program.definitions, ...instances.definitions];
  const outside = { ...program.outside, write: (): null => null }; // TLC would write no file for these formulas
  const evaluator = createEvaluator({ ...program, outside, definitions });
  return instances.assumptions.flatMap(({ module, definition, through }) => {
    const { body, level, span } = definitions[definition];
    try {
      if (level > 0) return []; // it is not a constant formula
      const { result } = metered(tuning.instanceAssumptionTicks, () => evaluator.constant(body));
      if (result !== false) return [];
    } catch (error) {
      if (error instanceof EvaluationError) return [];
      throw error;
    }
    const related = through.map((site) => ({ message: "instantiated here", span: site }));
    return [configDiagnostic("W341", { module }, span, related)];
  });
}
