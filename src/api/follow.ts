import { refusalSentence } from "./report/index.ts";
import { Follower, type FollowOptions, type Refusal } from "../analysis/trace-validation/index.ts";
import { type Json, readLine } from "../core/log/index.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import type { Trace } from "../core/trace/index.ts";
import { unknownProcess } from "./unknown-process.ts";

/** What a test states of one step: `action`, `arguments`, `process`, and values of variables, or parts of them, by name.
 *  What is left out may be anything. */
export type Step = Readonly<Record<string, Json>>;

/** Whether the spec allows a step after those before it. `reason`: a sentence; `refusal`: the same as values. */
export type Accepted =
  { readonly accepted: true } | { readonly accepted: false; readonly reason: string; readonly refusal: Refusal | null };

/** An implementation under test beside its spec. */
export interface Following {
  /** Takes the next step. After one that the spec does not allow, the run is where it was before. */
  accepts(step: Step): Accepted;
  /** A behaviour of the spec that fits the steps so far. */
  behaviour(): Trace;
}

/** Follows a running implementation. With a wrong model no step is accepted, and the reason says what is wrong. */
export function follow(model: Model, options: FollowOptions = {}): Following {
  const { problem, diagnostics } = pose(model);
  const refused = (reason: string): Accepted => ({ accepted: false, reason, refusal: null });
  if (problem?.init == null || problem.next === null) {
    const wrong = diagnostics.find((d) => d.severity === "error")?.message ?? "it has no behaviour";
    const nothing: Trace = { variables: [], states: [] };
    return { accepts: () => refused(`the model is wrong: ${wrong}`), behaviour: () => nothing };
  }
  const follower = new Follower(problem, { sources: model.sources, ...options });
  const variables = problem.program.variables.map((v) => v.name);
  let count = 0;
  return {
    accepts(step) {
      const line = readLine(step, "", count + 1, variables);
      if ("problem" in line) return refused(`the step ${line.problem}`);
      const found = follower.accepts(line);
      switch (found.kind) {
        case "accepted":
          count++;
          return { accepted: true };
        case "refused":
          return { accepted: false, reason: refusalSentence(found.refusal), refusal: found.refusal };
        case "too many":
          return refused(`more than ${found.states} states fit the steps so far`);
        case "unknown process":
          return refused(unknownProcess(found.name));
        case "error":
          return refused(`a step cannot be evaluated: ${found.diagnostic.message}`);
      }
    },
    behaviour: () => follower.behaviour(),
  };
}
