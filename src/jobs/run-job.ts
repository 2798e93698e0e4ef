import type { Details } from "../answer/index.ts";
import type { Bundle } from "./bundle.ts";
import type { Job } from "./job.ts";
import { supervise } from "../runtime/supervise.node.ts";
import { cutCauses } from "../runtime/cut-causes.ts";
import { type Evidence, unanswered } from "../eval/verdict/evidence.ts";

/** Extra seconds before the process is killed, for reading the model and for the engine to notice its limit. */
const graceSeconds = 10;

/** Runs a job in a supervised process. A time or memory limit gives `unknown`, as does a bug in Talus. */
export async function runJob(job: Job, bundle: Bundle, signal: AbortSignal): Promise<Evidence<Details>> {
  const { timeoutSeconds, memoryMegabytes: megabytes = null } = job.options;
  // A cancelled job has nothing to save, so the same signal requests the graceful stop (`soon`) and the kill (`now`).
  const limits = { megabytes, timeoutSeconds: timeoutSeconds + graceSeconds, soon: signal, now: signal };
  try {
    const ending = await supervise<never, Evidence<Details>>(
      "job-worker",
      { job, bundle },
      { ...limits, onEvent: () => {} },
    );
    if (ending.kind === "done") return ending.result;
    const { reason, detail } = cutCauses[ending.reason];
    return unanswered(reason, detail);
  } catch (error) {
    return unanswered("incomplete", `a bug in Talus: ${error instanceof Error ? error.message : String(error)}`);
  }
}
