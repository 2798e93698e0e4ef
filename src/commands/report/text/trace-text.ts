import { nameSteps } from "../../../analysis/explain/index.ts";
import type { Checked } from "../../answer/answer.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { printChanges, printTrace, type Trace } from "../../../core/trace/index.ts";
import type { Style } from "./style.ts";

/** Formats a trace as human-readable text that ends with a line break. For `skipped`, see `PrintOptions`. */
export function traceText(trace: Trace, style: Style, { sources, algorithms }: Model, skipped = 0): string {
  const options = { ...style, sources, skipped };
  return style.full === true ? printTrace(trace, options) : printChanges(trace, options, algorithms);
}

/** Formats only the changes made by the last step of a trace. The text ends with a line break. */
export function lastStepText(trace: Trace, style: Style, { sources, algorithms }: Model): string {
  return printChanges(trace, { ...style, sources, from: trace.states.length - 1 }, algorithms);
}

/** Applies the ALIAS to a trace and labels its steps with the innermost actions. `full` selects TLC's format, which
 *  keeps TLC's labels. */
export function displayedTrace({ problem, shown }: Checked, trace: Trace, { full }: Style): Trace {
  return full === true ? shown(trace) : nameSteps(problem, trace, shown(trace));
}
