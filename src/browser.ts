// Talus in a browser: the library without what needs a disk, a process or a thread. Integers without a range are
// `unknown` here, for they need Z3.
import type { FileHost } from "./module/loaded.ts";
import type { Model, ModelRequest } from "./model/index.ts";
import { readModel as readFrom } from "./model/read-model.ts";
import type { Checked, Replayed } from "./answer/index.ts";
import { bounded } from "./run/bounded.ts";
import { type ExplainOptions, explainWith } from "./run/explain-with.ts";

export { type Answer, type Checked, exitCodeOf, headline, toJson, toText, version } from "./answer/index.ts";
export { memoryHost } from "./model/memory-host.ts";
export { bounded as check, type BoundedOptions as CheckOptions } from "./run/bounded.ts";
export type { ExplainOptions };
export { parse } from "./run/parse.ts";

/** Reads a spec with its configuration from a `host`, such as `memoryHost`. */
export async function readModel(request: ModelRequest, host: FileHost): Promise<Model> {
  return readFrom(request, host);
}

/** Explains a saved trace, or the counterexample that `check` finds. */
export function explain(model: Model, options: ExplainOptions = {}): Promise<Checked | Replayed> {
  return explainWith(bounded, model, options);
}
