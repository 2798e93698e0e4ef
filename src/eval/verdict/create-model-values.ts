import type { Argument, Expr, Program } from "../../core/ir/ir.ts";
import { mayCreateModelValue } from "../../core/ir/may-create-model-value.ts";
import { reachable } from "../../core/ir/reachable.ts";
import { EvaluationError } from "../explicit/evaluation-error.ts";
import { createEvaluator } from "../explicit/evaluator.ts";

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
