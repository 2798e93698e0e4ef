import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { tuning } from "../../runtime/index.ts";
import { errorIn } from "../../semantics/verdict/evidence.ts";
import type { Checked } from "../answer/index.ts";
import { scopeOf } from "../answer/scope.ts";
import { advisory } from "../runner/advisory.ts";
import type { Work } from "../runner/stage.ts";
import { premiseDiagnostic } from "./goals/catalogue.ts";
import { workFor, workOf } from "./goals/decide-goals.ts";
import { seeksGoals } from "./goals/seeks-goals.ts";

/** After a run without an error, warns of fairness that Next does not allow (W621), and of shadowed CASE arms (W622). */
export const sanityChecks = advisory("sanity checks", (query) => {
  const { options } = query;
  // a Quint spec has neither a SPECIFICATION nor a CASE of its own
  if (options.findVacuous === false || !seeksGoals(query) || query.model.quint !== undefined) return null;
  let warnings: readonly Diagnostic[] = [];
  const after = (answer: Checked): Work | null => {
    const { problem, model, obligations = [] } = answer;
    if (problem?.next == null || errorIn(answer) !== undefined || options.signal?.aborted === true) return null;
    // a lack of behaviours says more
    const { lacks } = scopeOf(answer);
    const restsOnFairness =
      lacks === null && obligations.some((one) => one.kind === "temporal" && "within" in one.result);
    if (!restsOnFairness && !hasCase(problem.program, problem.next)) return null;
    return async ({ budget }) => {
      const { shadowedArms, strayFairness } = await import("../../analysis/sanity/index.ts");
      const effort = { budget, workSeconds: workFor(answer, false).search };
      const { share, min } = tuning.goals.strayFairness;
      const brief = { budget, workSeconds: Math.max(min, share * workOf(answer)) };
      const stray = restsOnFairness ? strayFairness(problem, model.sources, brief) : [];
      warnings = [
        ...stray.map(({ span, ...words }) => premiseDiagnostic("W621", words, span)),
        ...shadowedArms(problem, effort, answer.details.search?.generated).map(({ span }) =>
          premiseDiagnostic("W622", undefined, span),
        ),
      ];
    };
  };
  return { after, advise: () => ({ warnings }) };
});

const hasCase = reaches((e) => e.kind === "case");
