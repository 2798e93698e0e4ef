import type { Diagnostic } from "../core/diagnostic/index.ts";
import { untakenByAll, untakenFindings } from "../eval/verdict/untaken.ts";
import type { Result } from "./result.ts";
import type { Attempt } from "./attempt.ts";

/** Findings of one engine that are true of the model, whichever engine gives the answer: no initial state, no state
 *  within the constraints, a property that is always true, no fair behaviour. */
export const ofModel: ReadonlySet<string> = new Set(["W601", "W602", "W605", "W606"]);

/** Findings about actions that were not taken, which engines only know together. */
const ofActions: ReadonlySet<string> = new Set(["W603", "W608"]);

/** What the answer `best` says about the model, with the signs that the other engines found that nothing could go
 *  wrong. */
export function findingsOf(best: Result, states: readonly Attempt[]): readonly Diagnostic[] {
  const answers = states.flatMap(({ answer }) => (answer === null ? [] : [answer]));
  const untaken = answers.flatMap(({ details }) => (details.untaken === undefined ? [] : [details.untaken]));
  return [
    // W304: what one engine does not check, another may have
    ...best.warnings.filter(({ code }) => !ofActions.has(code) && code !== "W304"),
    ...answers.flatMap(({ warnings }) => warnings.filter(({ code }) => ofModel.has(code))),
    ...untakenFindings(untakenByAll(untaken)),
  ];
}
