import type { WriteFile } from "../../core/outside/outside.ts";
import type { Program } from "../../core/ir/ir.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Options } from "../task/options.ts";
import type { Query } from "./stage.ts";

/** Returns a query that repeats none of the main query's effects: it prints nothing, writes no file or checkpoint, and
 *  stays on this machine. Its progress finishes no depth, which would be taken for a depth of the main query. */
export function auxiliaryQuery(model: Model, options: Options): Query {
  return {
    model: withoutWrites(model),
    options: {
      ...options,
      onProgress: (progress) => options.onProgress?.({ ...progress, done: false }),
      onNote: undefined,
      onInitialStates: undefined,
      checkpointFolder: undefined,
      resume: undefined,
      elsewhere: undefined,
      explain: undefined,
      fit: undefined,
      countsValues: undefined,
      diagnoses: false,
      reportsRarePaths: undefined,
      keepsSample: undefined,
      watchesPremises: undefined,
      watchesDisputes: undefined,
    },
  };
}

/** Every write becomes a replay, which has the same value and leaves the file alone. */
function withoutWrites(model: Model): Model {
  const { host, lowered, problem } = model;
  if (host.write === undefined) return model;
  const write: WriteFile = (file) => host.write?.(file, true) ?? null;
  const muted = (program: Program): Program => ({ ...program, outside: { ...program.outside, write } });
  return {
    ...model,
    host: { ...host, write },
    lowered: lowered && { ...lowered, program: muted(lowered.program) },
    problem: problem && { ...problem, program: muted(problem.program) },
  };
}
