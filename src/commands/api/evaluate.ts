import type { Evaluated } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/index.ts";
import { createEvaluator, EvaluationError } from "../../semantics/evaluator/index.ts";
import { missingConstants } from "../../frontend/lower/missing-constants.ts";
import type { Model } from "../../frontend/model/index.ts";
import { givenFor, including } from "../../frontend/model/read-model.ts";
import type { Value } from "../../core/value/value.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { begin } from "../task/run.ts";
import type { TraceSelection } from "./open-at-state.ts";
import type { RunOptions } from "./options.ts";
import { stepDiagnostic } from "./step-catalogue.ts";

export interface EvaluateOptions extends RunOptions, TraceSelection {}

/**
 * Evaluates a constant expression in the scope of the root module, with the constants of the configuration. For a model
 * without a spec (`spec: ""`), the standard modules are in scope. Errors are in the `warnings` of the answer.
 */
export function evaluate(given: Model, expression: string, options?: RunOptions): Promise<Evaluated>;
/** Evaluates an expression in each state of `trace`, or in each step if it has primes; with `state`, only there. */
export function evaluate(given: Model, expression: string, options?: EvaluateOptions): Promise<Evaluated>;
export async function evaluate(given: Model, expression: string, options: EvaluateOptions = {}): Promise<Evaluated> {
  const { trace, state, ...limits } = options;
  const run = begin(limits);
  if (trace !== undefined) {
    const found = await (await import("./evaluate-along.ts")).evaluateAlong(given, expression, trace, state, run);
    return { kind: "evaluated", command: "eval", expression, ...found, stats: run.measured({}) };
  }
  const text = `${expression} `; // a trailing space makes even a plain name count as an expression
  const model = including(given, [givenFor("expression", [text])]);
  const { value, diagnostics } =
    state === undefined
      ? valueOf(model, text, run.reporter.note)
      : { value: null, diagnostics: [stepDiagnostic("E786", undefined, noSpan)] };
  return {
    kind: "evaluated",
    command: "eval",
    model,
    expression,
    value,
    warnings: diagnostics,
    stats: run.measured({}),
  };
}

interface Result {
  readonly value: Value | null;
  readonly diagnostics: readonly Diagnostic[];
}

/** Evaluates the definition that the model has for the expression `text`. `print` receives the output of `Print`. */
function valueOf({ lowered, diagnostics }: Model, text: string, print: (text: string) => void): Result {
  const definition = lowered?.find(text) ?? null;
  if (lowered === null || definition === null || hasErrors(diagnostics)) return { value: null, diagnostics };
  const { program } = lowered;
  const { body, level, span } = definition;
  const isConstant = level === 0;
  const errors = isConstant ? missingConstants(lowered, [body]) : [runDiagnostic("E712", {}, span)];
  if (errors.length > 0) return { value: null, diagnostics: [...diagnostics, ...errors] };
  try {
    return { value: createEvaluator(program, { print }).constant(body), diagnostics };
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return { value: null, diagnostics: [...diagnostics, error.diagnostic] };
  }
}
