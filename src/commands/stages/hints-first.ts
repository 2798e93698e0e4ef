import type { Checked } from "../answer/index.ts";
import { errorIn } from "../../semantics/verdict/evidence.ts";
import { failedChecks, errorsOf, withCheckErrors, withFurtherErrors } from "../portfolio/further-errors.ts";
import type { Options } from "../task/options.ts";
import type { Unconcluded } from "../runner/answer/answer-of.ts";
import { orBugReport } from "../task/or-bug-report.ts";
import type { EarlyAnswer, Stage, Turn } from "../runner/stage.ts";
import { type Fact, withFacts } from "../../semantics/verdict/fact.ts";

/** Follows the hints before any engine starts. They can only add replayed counterexamples, and cover nothing. */
export const hintsFirst: Stage = (query, { name }) => {
  const { options } = query;
  const { knownHints: hints } = options;
  if (hints === undefined || hints.traces.length + hints.paths.length === 0) return null;
  // a profile is about the ordinary search
  if (options.profile === true) return null;
  let early: EarlyAnswer | undefined;
  let crashes: readonly Fact[] = [];
  const search = async ({ budget }: Turn): Promise<void> => {
    const { answerByHints } = await import("./hints/answer-by-hints.ts");
    early = await answerByHints(name, query, hints, budget);
  };
  return {
    before: async (turn) => {
      crashes = await orBugReport(() => search(turn), "hints");
    },
    early: () => early,
    join: (main) => {
      const joined = early === undefined ? main : withHit(main, early.answer, options);
      return withFacts(joined, crashes);
    },
    statistic: "hintSeconds",
  };
};

/** Adds the errors that the main query lacks. Its own traces stay, since they are usually shorter. */
function withHit(main: Checked, hit: Checked, { keepGoing }: Options): Unconcluded {
  if (main === hit || main.problem === null) return main;
  if (keepGoing !== true) return errorIn(main) === undefined ? hit : withFurtherErrors(main, errorsOf(hit));
  const known = failedChecks([main]);
  const missing = errorsOf(hit)
    .map((error) => ({ ...hit, findings: [error], refuted: undefined, details: { isShortest: false } }))
    .filter((result) => failedChecks([result]).some((check) => !known.includes(check)));
  return missing.length === 0 ? main : withCheckErrors(main, missing, main.problem);
}
