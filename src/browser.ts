// Talus in a browser: the library without what needs a disk, a process or a thread. Integers without a range are
// `unknown` here, for they need Z3.
import type { FileHost } from "./frontend/module/loaded.ts";
import type { Model, ModelRequest } from "./frontend/model/index.ts";
import { readIndependentModel } from "./frontend/model/read-model.ts";
import { withValueOrderOf } from "./frontend/model/value-order.ts";
import type { Checked, Replayed } from "./commands/answer/index.ts";
import { bounded, boundedWithGoals } from "./commands/api/bounded.ts";
import { type ExplainOptions, explainWith } from "./commands/api/explain-with.ts";
import type { BoundedOptionName, OptionsOf } from "./commands/api/options.ts";

export { type Answer, type Checked, exitCodeOf, headline } from "./commands/answer/index.ts";
export { toJson, toText, version } from "./commands/report/index.ts";
export { type PlainValue, toJavaScript } from "./core/value/to-javascript.ts";
export { memoryHost } from "./frontend/model/memory-host.ts";
export type { ExplainOptions };
export { parse } from "./commands/api/parse.ts";

/** Reads a spec with its configuration from a `host`, such as `memoryHost`. */
export async function readModel(request: ModelRequest, host: FileHost): Promise<Model> {
  return readIndependentModel(request, host);
}

export type CheckOptions = OptionsOf<BoundedOptionName>;

/** Looks for a violation within `length` steps, by bounded model checking. */
export function check(model: Model, options: CheckOptions = {}): Promise<Checked> {
  return withValueOrderOf(model, () => boundedWithGoals(model, options));
}

/** Explains a saved trace, or the counterexample that `check` finds. */
export function explain(model: Model, options: ExplainOptions = {}): Promise<Checked | Replayed> {
  return withValueOrderOf(model, () => explainWith(bounded, model, options));
}
