import type { Checked } from "../answer/index.ts";
import { isCounterexample } from "../engines/verdict.ts";
import { type BoundedOptions, withExplanation } from "./bounded.ts";
import { begin } from "./options.ts";

/** Returns the answer of any command with an explanation of its counterexample, if it has one. Nothing is searched
 *  again. The answer goes to `onDraft` first, so that it survives whatever the explanation costs. */
export async function explainAnswer(answer: Checked, options: BoundedOptions): Promise<Checked> {
  const { problem, verdict } = answer;
  if (problem === null || !isCounterexample(verdict)) return answer;
  const run = begin(options);
  options.onDraft?.(answer, (run.left() ?? Infinity) * 1000);
  return withExplanation(answer, problem, options, run);
}
