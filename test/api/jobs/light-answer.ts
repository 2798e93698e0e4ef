import { type Job, idOf } from "../../../src/api/jobs/job.ts";
import { unanswered } from "../../../src/api/jobs/run-job.ts";
import type { PlainAnswer } from "../../../src/portfolio/result.ts";

/** A fake answer, for workers that do not load the checker. It is computed from the job, and contains the job's id. */
export function lightAnswer(job: Job): PlainAnswer {
  const { seed = 0 } = job.options;
  const verdict = { kind: "holds", depth: 5 + (seed % 7), complete: false, temporal: [idOf(job)] } as const;
  return { ...unanswered("incomplete", ""), verdict };
}
