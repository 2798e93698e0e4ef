import type { Diagnostic } from "../core/diagnostic/index.ts";
import { untakenByAll, untakenFindings } from "../eval/verdict/untaken.ts";
import type { Details } from "../answer/index.ts";
import type { Result } from "../eval/verdict/result.ts";
import type { Attempt } from "./attempt.ts";

/** Findings of one engine that are true of the model, whichever engine gives the answer: no initial state, no state
 *  within the constraints, a property that is always true, no fair behaviour. */
export const ofModel: ReadonlySet<string> = new Set(["W601", "W602", "W605", "W606"]);

/** Findings about actions that were not taken, which engines only know together. */
const ofActions: ReadonlySet<string> = new Set(["W603", "W608"]);

/** Findings that one engine does not check something, which another may. */
const ofEngine: ReadonlySet<string> = new Set(["W304", "E601"]);

/** Returns the findings of the answer `best` about the model, with the other engines' signs that the check is vacuous.
 *  `states` is null for a counterexample, beside which those do not matter. */
export function findingsOf(best: Result<Details>, states: readonly Attempt[] | null): readonly Diagnostic[] {
  const own = best.warnings.filter(({ code }) => !ofEngine.has(code));
  if (states === null) return own;
  const answers = states.flatMap(({ answer }) => (answer === null ? [] : [answer]));
  const untaken = answers.flatMap(({ details }) => (details.untaken === undefined ? [] : [details.untaken]));
  return [
    ...own.filter(({ code }) => !ofActions.has(code)),
    ...answers.flatMap(({ warnings }) => warnings.filter(({ code }) => ofModel.has(code))),
    ...untakenFindings(untakenByAll(untaken)),
  ];
}
