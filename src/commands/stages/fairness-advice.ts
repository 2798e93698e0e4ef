import type { FairnessTrial } from "../../analysis/explain/index.ts";
import type { Checked } from "../answer/index.ts";
import { isExact, scopeOf } from "../answer/scope.ts";
import { inLanguageOf } from "../../core/trace/quint-notation.ts";
import { pose } from "../../frontend/model/index.ts";
import { advisory } from "../runner/advisory.ts";
import type { Work } from "../runner/stage.ts";

/** After a lasso, tries further fairness conditions. */
export const fairnessAdvice = advisory("fairness advice", ({ options }) => {
  if (options.findVacuous === false) return null; // the caller wants only the verdict
  let fairnessTrial: FairnessTrial | null = null;
  const after = (main: Checked): Work | null => {
    const { model, problem, verdict, details } = main;
    if (problem === null || verdict.kind !== "violated" || details.fair === undefined) return null;
    if (!hasAllBehaviours(main)) return null;
    return async ({ budget }) => {
      const { tryFairness } = await import("../../analysis/explain/try-fairness.ts");
      const { property, trace } = verdict;
      fairnessTrial = await inLanguageOf(model, () => tryFairness(problem, property, trace, model.sources, budget));
    };
  };
  return {
    after,
    advise: () => fairnessTrial && { details: { fairnessTrial } },
  };
});

/** Whether the problem is the whole model, so that a complete search of it is about the spec. */
function hasAllBehaviours({ model, problem }: Checked): boolean {
  if (model.quint?.everyOrder !== undefined || !isExact(scopeOf({ model, problem }))) return false;
  if (problem?.program.skipsUndefined === true) return false;
  return !pose(model, { traceInvariants: true, generators: true }).generated;
}
