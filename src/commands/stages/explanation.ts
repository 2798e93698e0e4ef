import type { Checked } from "../answer/index.ts";
import { isCounterexample } from "../../semantics/verdict/verdict.ts";
import { begin } from "../task/run.ts";
import { advisory } from "../runner/advisory.ts";
import type { Search, Turn } from "../runner/stage.ts";

/** Explains the counterexample of the main query, with the option `explain`. */
export const explanation = advisory("explanation", (query) => {
  if (query.options.explain !== true) return null;
  let explained: Checked | undefined;
  const explain = async (main: Checked, { ask }: Turn): Promise<void> => {
    const { withExplanation } = await import("../runner/answer/with-explanation.ts");
    const search: Search = (_, options) => withExplanation(main, options, begin(options));
    explained = await ask({ ...query, search }, (partial) => (explained = partial));
  };
  return {
    after: (main) => (isCounterexample(main.verdict) ? (turn) => explain(main, turn) : null),
    advise: () => (explained === undefined ? null : { details: { explanation: explained.details.explanation } }),
  };
});
