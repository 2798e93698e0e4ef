import type { FairnessTrial } from "../../analysis/explain/index.ts";
import type { Checked } from "../answer/index.ts";
import { inLanguageOf } from "../../core/trace/quint-notation.ts";
import { pose } from "../../frontend/model/index.ts";
import type { Stage, Work } from "../runner/stage.ts";

/** After a lasso, tries further fairness conditions. The result is advice, and changes no evidence. */
export const fairnessAdvice: Stage = ({ options }) => {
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
    join: (main) => (fairnessTrial === null ? main : { ...main, details: { ...main.details, fairnessTrial } }),
  };
};

/** Whether the problem is the whole model, so that a complete search of it is about the spec. */
function hasAllBehaviours({ model, problem }: Checked): boolean {
  const { quint, request } = model;
  if (quint?.everyOrder !== undefined || (quint?.omissions ?? []).length > 0) return false;
  if (problem?.program.skipsUndefined === true || (request.first ?? []).length > 0) return false;
  return !pose(model, { traceInvariants: true, generators: true }).generated;
}
