import { type PlainAnswer, withoutModel } from "../../portfolio/result.ts";
import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import { answerJob } from "./answer-job.ts";
import type { Bundle } from "./bundle.ts";
import type { Job } from "./job.ts";

// Entry of the supervised worker of one job.
serveSupervisor<{ readonly job: Job; readonly bundle: Bundle }, never, PlainAnswer>(({ job, bundle }) =>
  answerJob(job, bundle).then(withoutModel),
);
