// The warnings that qualify a verdict, whichever engine has given it.
import type { CommandName } from "../../answer/index.ts";
import { remember } from "../../../base/remember.ts";
import { noSpan } from "../../../base/span.ts";
import type { Diagnostic } from "../../../core/diagnostic/index.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { createEvaluator, EvaluationError } from "../../../semantics/evaluator/index.ts";
import { verdictOf } from "../../../semantics/verdict/conclude.ts";
import type { Evidence } from "../../../semantics/verdict/evidence.ts";
import { isError, isSuccess, type Verdict } from "../../../semantics/verdict/verdict.ts";
import { configDiagnostic } from "../../../frontend/config/catalogue.ts";
import { nothingToCheck } from "../../../frontend/config/nothing-to-check.ts";
import type { Lowered } from "../../../frontend/lower/lowered.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { abandonAfter, ticksPerSecond, tuning } from "../../../runtime/index.ts";
import { runDiagnostic } from "../../task/catalogue.ts";
import { lackIn } from "../../../semantics/verdict/fact.ts";

/** Warns of false assumptions of instances, and of a search without an error whose model checks nothing. */
export function caveats(command: CommandName, model: Model, problem: Problem, verdict: Verdict): readonly Diagnostic[] {
  if (model.lowered === null) return [];
  const isSearch = ["check", "prove", "explore", "simulate", "dfs"].includes(command);
  const vacuous = isSearch && !isError(verdict) ? nothingToCheck(model.lowered, model.config, problem) : [];
  return [...falseInstanceAssumptions(model.lowered), ...vacuous];
}

/** Warns of each constant ASSUME of an instantiated module that evaluates to FALSE (W341). TLC checks none of them, so
 *  one that cannot be evaluated within its budget is not an error. */
export const falseInstanceAssumptions = remember(({ program, instances }: Lowered): readonly Diagnostic[] => {
  if (instances.assumptions.length === 0) return [];
  const definitions = [...program.definitions, ...instances.definitions];
  const outside = { ...program.outside, write: (): null => null }; // TLC would write no file for these formulas
  const evaluator = createEvaluator({ ...program, outside, definitions });
  return instances.assumptions.flatMap(({ module, definition, through }) => {
    const { body, level, span } = definitions[definition];
    try {
      if (
        level > 0 ||
        abandonAfter(tuning.instanceAssumptionTicks / ticksPerSecond, () => evaluator.constant(body)) !== false
      )
        return [];
    } catch (error) {
      if (error instanceof EvaluationError) return [];
      throw error;
    }
    const related = through.map((site) => ({ message: "instantiated here", span: site }));
    return [configDiagnostic("W341", { module }, span, related)];
  });
}, new WeakMap());

/** Whether the engine enumerates states with the explicit evaluator. */
export const isEnumerating = (engine: string | null): boolean =>
  engine === "explicit" || engine === "depth-first" || engine === "random-walks";

/** Returns W716 for a success of a symbolic engine whose cross-check has compared no state, or no step of a
 *  first-order proof. A model without states has its own warning. */
export function crossCheckWarnings(evidence: Evidence<unknown>, problem: Problem): readonly Diagnostic[] {
  const verdict = verdictOf(evidence);
  const { crossCheckedStates, crossCheckedActions } = evidence.stats;
  const isEmpty = (verdict.kind === "holds" && verdict.depth < 0) || lackIn(evidence) === "initial state";
  const hasStates = problem.init !== null && !isEmpty;
  if (!isSuccess(verdict) || !hasStates || isEnumerating(evidence.engine)) return [];
  if (crossCheckedStates > 0)
    return crossCheckedActions === 0 ? [runDiagnostic("W716", { isOff: false, isFirstOrder: true }, noSpan)] : [];
  return [runDiagnostic("W716", { isOff: crossCheckedStates === undefined }, noSpan)];
}
