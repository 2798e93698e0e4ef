import type { Checked, Replayed } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { check } from "./check.ts";
import { type ExplainOptions, explainWith } from "./explain-with.ts";

export type { ExplainOptions };

/** Explains a counterexample: the failing subformulas, their values and the steps that caused them. A trace that the
 *  spec does not allow, or that shows no error, gets the answer of `replay`. */
export function explain(model: Model, options: ExplainOptions = {}): Promise<Checked | Replayed> {
  return explainWith(check, model, options);
}
