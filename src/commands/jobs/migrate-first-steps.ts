// Releases up to 0.10.0 also split a search by the actions of its first steps, with one job for each action of Next. Such
// a job names its actions in `request.first`, and searched under an action constraint. Run again, it searches all
// behaviours, which include its own.
import type { Details } from "../answer/index.ts";
import { type Evidence, unanswered } from "../../semantics/verdict/evidence.ts";
import type { Job } from "./job.ts";

/** Whether a stored answer to this job may come from a search under that constraint. The constraint evaluated one action
 *  on the steps of another, which can fail (`"none" = 3`) although the spec does not. */
export const hasFirstSteps = ({ request }: Job): boolean => request.first !== undefined;

const isFirstSteps = (name: string | null): boolean => name?.startsWith("first steps: ") === true;

/** Returns a stored answer without that constraint, and without an error of it. Precondition: its coverage counts only
 *  through `joinAnswers`, with that of the jobs for all other actions. They cover every behaviour together. */
export function withoutFirstSteps(answer: Evidence<Details>): Evidence<Details> {
  if (answer.findings.some((finding) => "property" in finding && isFirstSteps(finding.property)))
    return unanswered("incomplete", "a job could not evaluate its first steps");
  const covered = answer.covered.map((one) => ({
    ...one,
    within: one.within.filter(({ name }) => !isFirstSteps(name)),
  }));
  return { ...answer, covered };
}
