import { nameSteps } from "../../../analysis/explain/index.ts";
import type { Checked } from "../../../answer/answer.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { printChanges, printTrace, type Trace } from "../../../core/trace/index.ts";
import type { Style } from "./style.ts";

/** A trace of a model for people; ends with a line break. */
export function traceText(trace: Trace, style: Style, { sources, algorithms }: Model): string {
  const options = { ...style, sources };
  return style.full === true ? printTrace(trace, options) : printChanges(trace, options, algorithms);
}

/** The last state of a trace: what its step changes. Ends with a line break. */
export function lastStepText(trace: Trace, style: Style, { sources, algorithms }: Model): string {
  return printChanges(trace, { ...style, sources, from: trace.states.length - 1 }, algorithms);
}

/** A trace of an answer under its ALIAS, with the innermost actions as labels. `full` is TLC's format, and keeps TLC's. */
export function displayedTrace({ problem, shown }: Checked, trace: Trace, { full }: Style): Trace {
  return full === true ? shown(trace) : nameSteps(problem, trace, shown(trace));
}
