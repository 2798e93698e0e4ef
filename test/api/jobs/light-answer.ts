import { type Job, idOf } from "../../../src/api/jobs/job.ts";
import { unanswered } from "../../../src/api/jobs/run-job.ts";
import type { PlainAnswer } from "../../../src/portfolio/result.ts";

/** The answer of a worker that loads no checker: it follows from the job, and tells which one it is for. */
export function lightAnswer(job: Job): PlainAnswer {
  const { seed = 0 } = job.options;
  const verdict = { kind: "holds", depth: 5 + (seed % 7), complete: false, temporal: [idOf(job)] } as const;
  return { ...unanswered("incomplete", ""), verdict };
}
