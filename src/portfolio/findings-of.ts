import type { Diagnostic } from "../core/diagnostic/index.ts";
import { untakenByAll, untakenFindings } from "../eval/verdict/untaken.ts";
import type { Details } from "../answer/index.ts";
import type { Evidence } from "../eval/verdict/evidence.ts";
import type { Attempt } from "./attempt.ts";

/**
 * Warnings about the model itself, which hold whichever engine gives the answer: no initial state, no state within the
 * constraints, a property that is always true, no fair behaviour.
 */
export const modelWarningCodes: ReadonlySet<string> = new Set(["W601", "W602", "W605", "W606"]);

/** Warnings about actions that were never taken. They hold only if no engine took the action. */
const untakenActionCodes: ReadonlySet<string> = new Set(["W603", "W608"]);

/** Warnings that one engine skips a check, which another engine may perform. */
const engineLimitCodes: ReadonlySet<string> = new Set(["W304", "E601"]);

/**
 * Returns the diagnostics of the answer `best`, together with the vacuity warnings of the other engines. `attempts` is
 * null for a counterexample, which makes vacuity irrelevant.
 */
export function findingsOf(best: Evidence<Details>, attempts: readonly Attempt[] | null): readonly Diagnostic[] {
  const ownWarnings = best.warnings.filter(({ code }) => !engineLimitCodes.has(code));
  if (attempts === null) return ownWarnings;
  const answers = attempts.flatMap(({ answer }) => (answer === null ? [] : [answer]));
  const untaken = answers.flatMap(({ details }) => (details.untaken === undefined ? [] : [details.untaken]));
  return [
    ...ownWarnings.filter(({ code }) => !untakenActionCodes.has(code)),
    ...answers.flatMap(({ warnings }) => warnings.filter(({ code }) => modelWarningCodes.has(code))),
    ...untakenFindings(untakenByAll(untaken)),
  ];
}
