import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { evaluationDiagnostic } from "../evaluator/catalogue.ts";
import { EvaluationError } from "../evaluator/evaluation-error.ts";
import { type Evaluator, createEvaluator } from "../evaluator/evaluator.ts";
import { createBeforeAssumptions } from "../evaluator/levelled.ts";
import type { NamedExpr, Problem, Argument, Expr, Program } from "../../core/ir/ir.ts";
import { printValue } from "../../core/value/print.ts";
import { limitVerdict } from "./limit-verdict.ts";
import type { Verdict } from "./verdict.ts";
import { mayCreateModelValue } from "../../core/ir/may-create-model-value.ts";
import { reachable } from "../../core/ir/reachable.ts";

/** What is wrong with the ASSUMEs: the first one that is false, or cannot be evaluated; null if all are true.
 *  Registers that they set with TLCSet are those of `evaluator` afterwards. Every engine calls this first, so it also
 *  fixes the order of the model values. */
export function checkAssumptions(
  problem: Problem,
  evaluator: Evaluator = createBeforeAssumptions(problem.program, { deadlock: problem.checkDeadlock }).evaluator,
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

/** Creates the model values of `TLCModelValue` ahead of the search. Such values are ordered by their creation, and
 *  constants are otherwise evaluated on demand, so each engine would order them differently.
 *
 *  The order is TLC's: first the calls with literal strings, in source order, then the constant definitions. */
export function createModelValues(program: Program): void {
  // a file name in angle brackets is not one of the user's modules
  const creators = program.definitions.filter(
    ({ body, span }) => !span.file.startsWith("<") && mayCreateModelValue(program, body),
  );
  if (creators.length === 0) return;
  const isConstantCall = (e: Argument): e is Expr =>
    e.kind === "apply" &&
    program.definitions[e.definition].level === 0 &&
    e.arguments.length > 0 &&
    e.arguments.every((argument) => argument.kind === "literal" && typeof argument.value === "string") &&
    mayCreateModelValue(program, e);
  const literalCalls = creators.flatMap(({ body }) =>
    [...reachable(body)].filter(isConstantCall).sort((a, b) => a.span.start - b.span.start),
  );
  const constants = creators.filter(({ level, parameters }) => level === 0 && parameters.length === 0);
  const evaluator = createEvaluator(program);
  for (const e of [...literalCalls, ...constants.map(({ body }) => body)]) {
    try {
      evaluator.constant(e);
    } catch (error) {
      // an evaluation error is reported only if the search meets it
      if (!(error instanceof EvaluationError)) throw error;
    }
  }
}
