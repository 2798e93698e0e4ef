import { fromJavaScript, type Observed, stepRoles } from "../../core/log/index.ts";
import type { Trace } from "../../core/trace/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { type Accepted, type LiveOptions, rejected, startLiveRun } from "./logs/live-run.ts";

export type { Accepted };

/** A log record of one step: `action`, `arguments`, `process`, and full or partial values of variables. Omitted fields
 *  are unconstrained. */
export type Step = Readonly<Record<string, Observed>>;

/** An incremental trace validation. */
export interface Following {
  /** Validates the next step. A rejected step leaves the run unchanged. */
  accepts(step: Step): Accepted;
  /** A behaviour of the spec that fits the steps so far. */
  behaviour(): Trace;
}

/** Starts trace validation of a running implementation. An invalid model rejects every step, with its error as the
 *  reason. */
export function follow(model: Model, options: LiveOptions = {}): Following {
  const run = startLiveRun(model, options);
  if ("error" in run)
    return {
      accepts: () => rejected(`the model is invalid: ${run.error}`),
      behaviour: () => ({ variables: [], states: [] }),
    };
  let acceptedSteps = 0;
  return {
    accepts(step) {
      const converted = fromJavaScript(step, stepRoles);
      if ("problem" in converted) return rejected(`the step ${converted.problem}`);
      const line = run.reader.fields.read(converted.json, { file: "", line: acceptedSteps + 1 });
      if (line !== null && "problem" in line) return rejected(`the step ${line.problem}`);
      const answer = run.accepts(line);
      if (answer.accepted) acceptedSteps++;
      return answer;
    },
    behaviour: () => run.follower.behaviour(),
  };
}
