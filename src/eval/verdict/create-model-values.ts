import type { Argument, Expr, Program } from "../../core/ir/ir.ts";
import { mayCreateModelValue } from "../../core/ir/may-create-model-value.ts";
import { reachable } from "../../core/ir/reachable.ts";
import { EvaluationError } from "../explicit/evaluation-error.ts";
import { createEvaluator } from "../explicit/evaluator.ts";

/** Creates the values of `TLCModelValue` in TLC's order: those that a string in the text names, then those of the constant
 *  definitions. Constants are otherwise evaluated on demand, so each engine would order these values differently. */
export function createModelValues(program: Program): void {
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
  const named = creators.flatMap(({ body }) =>
    [...reachable(body)].filter(isConstantCall).sort((a, b) => a.span.start - b.span.start),
  );
  const constants = creators.filter(({ level, parameters }) => level === 0 && parameters.length === 0);
  const evaluator = createEvaluator(program);
  for (const e of [...named, ...constants.map(({ body }) => body)]) {
    try {
      evaluator.constant(e);
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error; // it is reported if the search evaluates it
    }
  }
}
