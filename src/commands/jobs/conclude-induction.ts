import type { Checked } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { inductionOf } from "./job.ts";
import { type Answered, joinAnswers } from "./join-answers.ts";
import type { Decided } from "../induct/decide-induction.ts";
import type { Options } from "../api/options.ts";
import { errorIn } from "../../semantics/verdict/evidence.ts";

/** Returns the answer of `induct` for the obligations that these jobs have decided; null if no job has an answer. It
 *  passes the merged obligations to `induct`, which derives the verdict without deciding them again. All jobs belong to
 *  one induction, so the first supplies its options. */
export async function concludeInduction(
  model: Model,
  jobs: readonly Answered[],
  options: Options = {},
): Promise<Checked | null> {
  const [{ job }] = jobs;
  const { solver, stats, details } = joinAnswers(jobs);
  const induct = async (decided?: Decided): Promise<Checked> =>
    (await import("../api/induct.ts")).induct(model, { ...options, ...inductionOf(job.options), decided });
  // a job stops at a false ASSUME before it lists any obligation, and so does `induct`
  if (details.induction === undefined)
    return jobs.some(({ answer }) => errorIn(answer)?.kind === "assumption") ? induct() : null;
  const { obligations, empty } = details.induction; // `empty` has the vacuity warnings
  const { solverSeconds, terms, crossCheckedActions } = stats;
  const counts = { solverSeconds, terms, ...(crossCheckedActions === undefined ? {} : { crossCheckedActions }) };
  return induct({ obligations, empty, stats: counts, solver: solver ?? "none" });
}
