import type { Checked } from "../answer/index.ts";
import { noSpan } from "../base/span.ts";
import type { Deadline } from "../runtime/clock.ts";
import { timerMilliseconds } from "../runtime/timer-milliseconds.ts";
import { within } from "../runtime/within.ts";
import { jobDiagnostic } from "../jobs/catalogue.ts";
import { shownUrl } from "./address.ts";
import { NoQueue, noReply } from "./connect.ts";
import type { Queued } from "./join-queue.ts";

/** Waits for the answer, leaves the queue, and adds a warning if the queue was never joined (W751) or was lost
 *  (W756). */
export async function leaveQueue(
  answering: Promise<Checked>,
  joining: Promise<Queued | NoQueue>,
  url: string,
  { left }: Pick<Deadline, "left">,
): Promise<Checked> {
  await Promise.allSettled([answering]);
  // The connection may still be under way. Wait for it, but not beyond the time limit of the run.
  const waitMilliseconds = timerMilliseconds((left() ?? Infinity) * 1000);
  const queue = await within(waitMilliseconds, joining, new NoQueue(noReply));
  if (queue instanceof NoQueue) return withLocalWarning(await answering, url, queue.message);
  const outage = queue.outage();
  await queue.end();
  const answer = await answering;
  if (outage === null) return answer;
  return {
    ...answer,
    warnings: [...answer.warnings, jobDiagnostic("W756", { url: shownUrl(url), reason: outage }, noSpan)],
  };
}

/** The reason given in W751 when an option rules out a cluster. */
export const localOnlyReason = "one of the options only works locally";

/** Adds a warning (W751) to a local answer, with the reason why the cluster was not used. */
export function withLocalWarning(answer: Checked, url: string, reason: string): Checked {
  const warning = jobDiagnostic("W751", { url: shownUrl(url), reason }, noSpan);
  return { ...answer, warnings: [...answer.warnings, warning] };
}
