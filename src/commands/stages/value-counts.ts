import type { ValueCounts } from "../../analysis/growth/index.ts";
import type { Checked } from "../answer/index.ts";
import { isComplete } from "../../semantics/verdict/verdict.ts";
import { tuning } from "../../runtime/index.ts";
import { advisory } from "../runner/advisory.ts";
import type { Work } from "../runner/stage.ts";

/** Counts the values of each variable, with the option `countsValues`. A search of its own does so, since most engines
 *  never build the states that they cover. */
export const valueCounts = advisory("value counts", ({ options }) => {
  if (options.countsValues !== true) return null;
  let values: ValueCounts | null = null;
  const after = ({ problem, verdict, details }: Checked): Work | null => {
    if (problem === null || verdict.kind === "assumption") return null;
    const { finite, other } = tuning.diagnosis.counting;
    const isSmall = (details.search?.distinct ?? 0) <= tuning.diagnosis.maxCountedStates;
    const workSeconds = verdict.kind === "holds" && isComplete(verdict) && isSmall ? finite : other;
    return async ({ budget }) => {
      const { countValues } = await import("../../analysis/growth/index.ts");
      values = countValues(problem, budget, workSeconds);
    };
  };
  return {
    reserve: tuning.stages.coverage,
    after,
    advise: () => values && { details: { values } },
  };
});
