import type { Details } from "../../../src/commands/answer/index.ts";
import { type Job, idOf } from "../../../src/commands/jobs/job.ts";
import { earned, evidenceFor } from "../../earned.ts";
import type { Evidence } from "../../../src/semantics/verdict/evidence.ts";

/** Returns a fake answer, for test workers that do not load the checker. Its depth varies with the job's seed, and its
 *  field `temporal` carries the job's id, so that a test notices an answer that was delivered to the wrong job. */
export function lightAnswer(job: Job): Evidence<Details> {
  const { seed = 0 } = job.options;
  const verdict = earned({ kind: "holds", depth: 5 + (seed % 7), complete: false, temporal: [idOf(job)] });
  return evidenceFor(verdict);
}
