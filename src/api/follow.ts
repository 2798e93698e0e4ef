import type { Json } from "../core/log/index.ts";
import type { Trace } from "../core/trace/index.ts";
import type { Model } from "../frontend/model/index.ts";
import { type Accepted, type LiveOptions, rejected, startLiveRun } from "./logs/live-run.ts";

export type { Accepted };

/** What a test states of one step: `action`, `arguments`, `process`, and values of variables, or parts of them, by name.
 *  What is left out may be anything. */
export type Step = Readonly<Record<string, Json>>;

/** An implementation under test beside its spec. */
export interface Following {
  /** Takes the next step. After one that the spec does not allow, the run is where it was before. */
  accepts(step: Step): Accepted;
  /** A behaviour of the spec that fits the steps so far. */
  behaviour(): Trace;
}

/** Follows a running implementation. With a wrong model no step is accepted, and the reason says what is wrong. */
export function follow(model: Model, options: LiveOptions = {}): Following {
  const run = startLiveRun(model, options);
  if ("error" in run)
    return {
      accepts: () => rejected(`the model is invalid: ${run.error}`),
      behaviour: () => ({ variables: [], states: [] }),
    };
  let count = 0;
  return {
    accepts(step) {
      const line = run.reader.fields.read(step, { file: "", line: count + 1 });
      if (line !== null && "problem" in line) return rejected(`the step ${line.problem}`);
      const answer = run.accepts(line);
      if (answer.accepted) count++;
      return answer;
    },
    behaviour: () => run.follower.behaviour(),
  };
}
