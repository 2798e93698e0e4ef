import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { evaluationDiagnostic } from "../explicit/catalogue.ts";
import { EvaluationError } from "../explicit/evaluation-error.ts";
import type { Evaluator } from "../explicit/evaluator.ts";
import { createLevelled } from "../explicit/levelled.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { printValue } from "../../core/value/print.ts";
import { createModelValues } from "./create-model-values.ts";
import { limitVerdict } from "./limit-verdict.ts";
import type { Verdict } from "./verdict.ts";

/** What is wrong with the ASSUMEs: the first one that is false, or cannot be evaluated; null if all are true.
 *  Registers that they set with TLCSet are those of `evaluator` afterwards. Every engine calls this first, so it also
 *  fixes the order of the model values. */
export function checkAssumptions(
  problem: Problem,
  evaluator: Evaluator = createLevelled(problem.program, { deadlock: problem.checkDeadlock }).evaluator,
): Verdict | null {
  createModelValues(problem.program);
  for (const assumption of problem.program.assumptions) {
    const diagnostic = wrongWith(assumption, evaluator);
    if (diagnostic === null) continue;
    return limitVerdict(diagnostic, -1) ?? { kind: "assumption", name: assumption.name, diagnostic };
  }
  return null;
}

/** Returns why the assumption is not TRUE; null if it is. */
export function wrongWith(assumption: NamedExpr, evaluator: Evaluator): Diagnostic | null {
  try {
    const value = evaluator.constant(assumption.expr);
    if (value === true) return null;
    return value === false
      ? evaluationDiagnostic("E534", { name: assumption.name }, assumption.span)
      : evaluationDiagnostic("E510", { operator: "ASSUME", value: printValue(value) }, assumption.span);
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return error.diagnostic;
  }
}
