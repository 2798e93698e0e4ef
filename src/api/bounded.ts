import type { Checked } from "../answer/index.ts";
import type { Model } from "../frontend/model/index.ts";
import { begin } from "../task/run.ts";
import { runAlone } from "../run/run-alone.ts";
import { bounded as boundedStrategy } from "../portfolio/strategies/bounded.ts";
import type { Options } from "./options.ts";
import { withGoals } from "./goals/with-goals.ts";
import { withExplanation } from "./with-explanation.ts";

/** Runs the bounded search alone. */
export async function bounded(model: Model, options: Options = {}): Promise<Checked> {
  const run = begin(options);
  const answer = await runAlone("check", boundedStrategy, model, options);
  return options.explain === true ? withExplanation(answer, options, run) : answer;
}

/** Runs the bounded search, and decides its premises and actions. This is all of `check` in a browser. */
export const boundedWithGoals = (model: Model, options: Options = {}): Promise<Checked> =>
  withGoals(model, options, async () => boundedStrategy, bounded);
