import type { Details } from "../answer/index.ts";
import type { Bundle } from "./bundle.ts";
import type { Job } from "./job.ts";
import { supervise } from "../../runtime/supervise.node.ts";
import { cutCauses } from "../../runtime/cut-causes.ts";
import { type Evidence, unanswered } from "../../semantics/verdict/evidence.ts";
import { headline } from "../answer/headline.ts";
import { leftToOthers, type Obligation } from "../../proofs/induction/obligation.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";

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

/** Summarizes a job's answer in one sentence. For an induction, it counts only the obligations of this job:
 *  `5 of 8 obligations hold, 1 fails, 2 undecided.` */
export function sentenceOf(answer: Evidence<Details>): string {
  const { induction } = answer.details;
  if (induction === undefined) return headline(verdictOf(answer));
  const attempted = induction.obligations.filter(({ reason }) => reason !== leftToOthers);
  const count = (answer: Obligation["answer"]): number =>
    attempted.filter((obligation) => obligation.answer === answer).length;
  const failed = count("fails");
  const undecided = count("unknown");
  const clauses = [`${count("holds")} of ${attempted.length} obligations hold`];
  if (failed > 0) clauses.push(`${failed} ${failed === 1 ? "fails" : "fail"}`);
  if (undecided > 0) clauses.push(`${undecided} undecided`);
  return `${clauses.join(", ")}.`;
}
