import { noSpan } from "../../base/span.ts";
import type { Trace } from "../../core/trace/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { openTrace } from "./replay.ts";
import { stepDiagnostic } from "./step-catalogue.ts";

/** Selects a trace, and one of its states. */
export interface TraceSelection {
  /** The path of a trace in ITF or TLC's JSON, or a trace from an answer about the same model. */
  readonly trace?: string | Trace | undefined;
  /** The number of a state of `trace`, from 1. */
  readonly state?: number | undefined;
}

/** Like `openTrace`, and checks that the trace has this state, or any state. Raises E785. */
export async function openAtState(
  model: Model,
  trace: string | Trace,
  state: number | undefined,
): ReturnType<typeof openTrace> {
  const opened = await openTrace(model, trace, {});
  const count = opened.saved?.trace.states.length;
  const wanted = state ?? 1;
  if (count === undefined || (Number.isInteger(wanted) && wanted >= 1 && wanted <= count)) return opened;
  const error = stepDiagnostic("E785", { state: wanted, count }, noSpan);
  return { ...opened, saved: null, diagnostics: [...opened.diagnostics, error] };
}
