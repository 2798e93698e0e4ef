import { resultOf } from "../portfolio/result.ts";
import { emitEvents, type StrategyEvent } from "../portfolio/strategy.ts";
import { serveTask } from "../runtime/run-in-worker.node.ts";
import { answerJob } from "./answer-job.ts";
import type { Bundle } from "./bundle.ts";
import type { Job } from "./job.ts";

// Entry of the thread of one job.
serveTask<{ readonly job: Job; readonly bundle: Bundle }, StrategyEvent>(({ job, bundle }, emit) =>
  emitEvents(emit, () => answerJob(job, bundle).then(resultOf)),
);
