// The JSON fields of `step`, and of `eval` along a trace.
import { nameSteps } from "../../analysis/explain/index.ts";
import type { Choice } from "../../analysis/stepping/index.ts";
import type { Evaluated, Stepped } from "../answer/answer.ts";
import { actionText, readableAction, toItf, valueToItf } from "../../core/trace/index.ts";
import { inLanguageOf } from "../../core/trace/quint-notation.ts";
import { equalValues, printValue } from "../../core/value/index.ts";
import { disabledJson } from "./explain-json.ts";
import type { Report } from "./report.ts";
import { stepSentence } from "./text/step-text.ts";
import { actionOfRow } from "./text/values-text.ts";

export function steppedFields(answer: Stepped): Partial<Report> {
  const { model, trace, enabled, disabled, replay, stop, warnings, isUnlisted } = answer;
  const last = trace.states.at(-1);
  const error = warnings.find(({ severity }) => severity === "error");
  const choiceJson = ({ step, state, outside }: Choice): unknown => {
    const changed = [...state.values.entries()].filter(([v, value]) => !last || !equalValues(value, last.values[v]));
    return {
      step,
      values: Object.fromEntries(changed.map(([v, value]) => [trace.variables[v], printValue(value)])),
      outside,
    };
  };
  const guards = stop?.kind === "disabled" ? stop.guards : disabled;
  const isLimit = stop?.kind === "failed" && stop.verdict.kind === "unknown";
  const failure = stop?.kind === "disabled" ? "rejected" : isLimit ? "unknown" : "error";
  return {
    verdict: stop === null ? "accepted" : failure,
    depth: Math.max(0, trace.states.length - 1),
    engine: "explicit",
    trace: last === undefined ? null : toItf(trace, { source: model.request.spec }, model),
    replayed: last !== undefined && replay.kind === "accepted" ? true : null,
    reason: stop === null ? null : (error?.message ?? inLanguageOf(model, () => stepSentence(answer))),
    taken: inLanguageOf(model, () => takenSteps(answer)),
    ...(stop?.kind === "invalid" && stop.value !== undefined ? { text: printValue(stop.value) } : {}),
    ...(isUnlisted ? { unlisted: true } : { enabled: enabled.map(choiceJson) }),
    ...(isUnlisted && guards.length === 0
      ? {}
      : { disabled: guards.map((action) => disabledJson(action, model.sources, printValue)) }),
    ...(stop?.kind === "ambiguous" && stop.isPartial === undefined ? { fits: stop.fits.map(({ step }) => step) } : {}),
  };
}

function takenSteps({ problem, trace }: Stepped): readonly string[] {
  return nameSteps(problem, trace).states.flatMap(({ action }) => (action === null ? [] : readableAction(action)));
}

export function alongFields({ model, along }: Evaluated): Partial<Report> {
  if (along === undefined) return {};
  const plain = new Set(model.lowered?.program.modelValues);
  const values = along.rows.map((row) => {
    const { state, next, value, error } = row;
    const action = actionOfRow(along, row);
    return {
      state,
      next,
      action: action && actionText(action),
      value: value === null ? null : valueToItf(value, plain),
      text: value === null ? null : printValue(value),
      error: error?.message ?? null,
    };
  });
  return { values };
}
