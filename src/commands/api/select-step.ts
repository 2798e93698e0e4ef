// Finds the successor that a user's text selects.
import { type Choice, choicesNamed, disabledByFormula, disabledByName } from "../../analysis/stepping/index.ts";
import type { Stop } from "../answer/stepped.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { equalValues, type Value } from "../../core/value/index.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { stepDiagnostic } from "./step-catalogue.ts";
import { readTraceExpression } from "./trace-expression.ts";

/** A behaviour, and the choices that extend it. */
export interface Position {
  readonly model: Model;
  readonly problem: Problem;
  readonly trace: Trace;
  readonly enabled: readonly Choice[];
}

export type Selection =
  | { readonly kind: "chosen"; readonly choice: Choice }
  /** An initial state has to be chosen first, and the text is not about one. */
  | { readonly kind: "not initial" }
  /** `model` has the sources of the errors. */
  | { readonly kind: "stop"; readonly stop: Stop; readonly errors?: readonly Diagnostic[]; readonly model?: Model };

/**
 * Interprets the text of a step. It is the number of an enabled step, the name of an action with or without its
 * arguments, or else a formula that the step must satisfy. `#N` at its end selects among the steps that fit.
 */
export function selectStep(position: Position, step: string): Selection {
  const { trace, enabled } = position;
  if (/^\s*\d+\s*$/.test(step)) {
    const isAutomatic = trace.states.length === 0 && enabled.length === 1; // it was never listed
    return isAutomatic ? { kind: "not initial" } : nthOf(enabled, Number(step), step, "enabled");
  }
  const { text, number } = splitNumber(trace, step);
  const named = choicesNamed(position.problem, trace, enabled, text);
  const fits = named.length > 0 ? named : fitsOfUnlisted(position, text, step);
  return "kind" in fits ? fits : amongFits(fits, number, step);
}

/** Splits the suffix `#N` from the text of a step. */
export function splitNumber(trace: Trace, step: string): { readonly text: string; readonly number: number | null } {
  // `#` is also an operator of TLA+, so the suffix must directly follow a name that fits, or a parenthesis
  const [, stem = "", digits] = /^(.*\S)#(\d+)$/s.exec(step.trim()) ?? [];
  const hasSuffix = /^[\w!]+(\(.*\))?$/s.test(stem) && !trace.variables.includes(stem);
  return hasSuffix ? { text: stem, number: Number(digits) } : { text: step.trim(), number: null };
}

/** Selects among the steps, at least one, that fit a text. */
export function amongFits(fits: readonly Choice[], number: number | null, step: string): Selection {
  if (number !== null) return nthOf(fits, number, step, "fitting");
  const [first] = fits;
  const isOneState = fits.every(({ state }) => state.values.every((v, i) => equalValues(v, first.state.values[i])));
  return isOneState ? { kind: "chosen", choice: first } : { kind: "stop", stop: { kind: "ambiguous", step, fits } };
}

function nthOf(choices: readonly Choice[], number: number, step: string, kind: "enabled" | "fitting"): Selection {
  if (number >= 1 && number <= choices.length) return { kind: "chosen", choice: choices[number - 1] };
  return invalid(step, `has no valid number: the ${kind} steps are numbered from 1, and there are ${choices.length}`);
}

export function invalid(step: string, problem: string, value?: Value): Selection {
  const error = stepDiagnostic("E787", { step, problem }, noSpan);
  return { kind: "stop", stop: { kind: "invalid", step, value }, errors: [error] };
}

/** Returns the choices, at least one, that fit a text which names no enabled step; or else why there are none. */
function fitsOfUnlisted(position: Position, text: string, step: string): readonly Choice[] | Selection {
  const { problem, trace, enabled } = position;
  const guard = disabledByName(problem, position.model.sources, trace, enabled, text);
  if (guard !== null) return { kind: "stop", stop: { kind: "disabled", step, guards: [guard] } };
  const last = trace.states.at(-1);
  if (position.model.quint !== undefined || text === "")
    return last === undefined ? { kind: "not initial" } : invalid(step, "names no action");
  const { expression, errors, model } = readTraceExpression(position.model, trace, { file: "step", text });
  const failed = (causes: readonly Diagnostic[]): Selection => ({
    kind: "stop",
    stop: { kind: "invalid", step },
    errors: causes,
    model,
  });
  // a name without its arguments is no formula
  const mayBeAction = /^[\w!]+(\(.*\))?$/s.test(text);
  if (expression === null) return last === undefined && mayBeAction ? { kind: "not initial" } : failed(errors);
  if (last === undefined && expression.isAction) return { kind: "not initial" };
  try {
    if (last !== undefined && !expression.isAction)
      return invalid(step, "is not an action", expression.valueAt(trace.states.length - 1, last.values, []));
    const truths = enabled.map(({ state: { values } }) =>
      expression.valueAt(Math.max(0, trace.states.length - 1), last?.values ?? values, values),
    );
    if (truths.some((truth) => typeof truth !== "boolean")) return invalid(step, "is not a Boolean formula");
    if (truths.includes(true)) return enabled.filter((_, i) => truths[i]);
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return failed([error.diagnostic]);
  }
  // a formula that names no action has the label of Next
  const guards = disabledByFormula(expression.program, expression.body, model.sources, trace).map((one) =>
    one.name === "Next" ? { ...one, action: text } : one,
  );
  return { kind: "stop", stop: { kind: "disabled", step, guards }, model };
}
