// The functions that the npm package exports. The order of model values and the evaluator's caches are global state,
// but a program may hold many models. So each function here sets up that state, and then calls its namesake in the API.
import type { Answer, Checked } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { withValueOrderOf } from "../../frontend/model/value-order.ts";
import { asCall, withEvaluationLimit } from "../../runtime/index.ts";
import type { RunOptions } from "./options.ts";
import { withinStack } from "./within-stack.ts";
import * as api from "./index.ts";
import * as report from "../report/index.ts";

const callOn = <T>(model: Model, work: () => T): T => asCall(() => withValueOrderOf(model, work));

/** Wraps a function whose first argument is a model or an answer, so that it runs with that model's value order. */
function inValueOrder<Subject extends Model | Answer, Rest extends unknown[], Result>(
  command: (subject: Subject, ...rest: Rest) => Result,
): (subject: Subject, ...rest: Rest) => Result {
  return (subject, ...rest) => callOn(modelOf(subject), () => command(subject, ...rest));
}

/** Like `inValueOrder`, for a command that takes options. Their limits also end a long evaluation. */
function withinLimits<Rest extends [(RunOptions | string)?, ...unknown[]], Result>(
  command: (model: Model, ...rest: Rest) => Result,
): (model: Model, ...rest: Rest) => Result {
  return inValueOrder((model: Model, ...rest: Rest) => {
    const options = typeof rest[0] === "string" ? rest[1] : rest[0]; // `evaluate` takes an expression first
    return withEvaluationLimit(options ?? {}, () => command(model, ...rest));
  });
}

const modelOf = (subject: Model | Answer): Model => ("lowered" in subject ? subject : subject.model);

/** A command that takes only the user's options, although its namesake also takes `InternalOptions`. */
type Command<Options> = (model: Model, options?: Options) => Promise<Checked>;

export const check: Command<api.CheckOptions> = withinLimits(withinStack("check", api.check));
export const compare: typeof api.compare = withinLimits(withinStack("compare", api.compare));
export const configure: typeof api.configure = withinLimits(api.configure);
export const dfs: typeof api.dfs = withinLimits(withinStack("dfs", api.dfs));
export const evaluate: typeof api.evaluate = withinLimits(api.evaluate);
export const explain: typeof api.explain = withinLimits(withinStack("explain", api.explain));
export const explore: typeof api.explore = withinLimits(withinStack("explore", api.explore));
export const exportModel: typeof api.exportModel = withinLimits(withinStack("export", api.exportModel));
export const induct: typeof api.induct = withinLimits(withinStack("induct", api.induct));
export const mutate: typeof api.mutate = withinLimits(withinStack("mutate", api.mutate));
export const parse: typeof api.parse = withinLimits(api.parse);
export const prove: Command<api.ProveOptions> = withinLimits(withinStack("prove", api.prove));
export const replay: typeof api.replay = withinLimits(withinStack("replay", api.replay));
export const simulate: Command<api.SimulateOptions> = withinLimits(withinStack("simulate", api.simulate));
export const step: typeof api.step = withinLimits(withinStack("step", api.step));
export const tests: typeof api.tests = withinLimits(withinStack("tests", api.tests));
export const trace: typeof api.trace = withinLimits(withinStack("trace", api.trace));
export const translate: typeof api.translate = withinLimits(api.translate);

export const follow: typeof api.follow = (model, options) => {
  const following = callOn(model, () => api.follow(model, options));
  return {
    accepts: (step) => callOn(model, () => following.accepts(step)),
    behaviour: () => callOn(model, () => following.behaviour()),
  };
};

export const symbolicPath = (model: Model, options?: api.SymbolicPathOptions): Promise<api.SymbolicPath> =>
  callOn(model, () => api.symbolicPath(model, options, (work) => callOn(model, work)));

export const filesOf: typeof report.filesOf = inValueOrder(report.filesOf);
export const pageFiles: typeof report.pageFiles = inValueOrder(report.pageFiles);
export const toJson: typeof report.toJson = inValueOrder(report.toJson);
export const toText: typeof report.toText = inValueOrder(report.toText);
