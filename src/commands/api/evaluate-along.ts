import { nameSteps, withActions } from "../../analysis/explain/index.ts";
import type { Evaluated } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import type { Trace } from "../../core/trace/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Run } from "../task/run.ts";
import { openAtState } from "./open-at-state.ts";
import { stepDiagnostic } from "./step-catalogue.ts";
import { readTraceExpression } from "./trace-expression.ts";
import { valuesAlong } from "./values-along.ts";

/** Evaluates an expression along a trace, which need not be a behaviour of the spec, or in its state with the number
 *  `state`. An evaluation error is an error of the command only if there is no value at all. */
export async function evaluateAlong(
  given: Model,
  text: string,
  source: string | Trace,
  state: number | undefined,
  run: Run,
): Promise<Pick<Evaluated, "model" | "value" | "along" | "warnings">> {
  const { model: opened, saved, diagnostics } = await openAtState(given, source, state);
  if (saved === null) return { model: opened, value: null, warnings: diagnostics };
  const { problem, trace } = saved;
  const { expression, errors, model } = readTraceExpression(
    opened,
    trace,
    { file: "expression", text },
    run.reporter.note,
  );
  if (expression === null) return { model, value: null, warnings: [...diagnostics, ...errors] };
  const rows = valuesAlong(expression, trace, state === undefined ? undefined : state - 1);
  const value = rows.findLast((row) => row.value !== null)?.value ?? null;
  if (value === null) {
    const error = rows.at(0)?.error ?? stepDiagnostic("E789", { state: state ?? 1 }, noSpan);
    return { model, value, warnings: [...diagnostics, error] };
  }
  if (state !== undefined) return { model, value, warnings: diagnostics };
  return {
    model,
    value,
    along: { trace: nameSteps(problem, withActions(problem, trace)), rows },
    warnings: diagnostics,
  };
}
