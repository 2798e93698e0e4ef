import type { Checked } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import type { Deadline } from "../../runtime/clock.ts";
import { timerMilliseconds } from "../../runtime/timer-milliseconds.ts";
import { within } from "../../runtime/within.ts";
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
  return outage === null ? answer : withLocalWarning(answer, url, outage, "W756");
}

/** The reason given in W751 when an option rules out a cluster. */
export const localOnlyReason = "one of the options only works locally";

/** Adds a warning to a local answer, with the reason why the cluster was not used (W751) or was lost (W756). */
export function withLocalWarning(
  answer: Checked,
  url: string,
  reason: string,
  code: "W751" | "W756" = "W751",
): Checked {
  const warning = jobDiagnostic(code, { url: shownUrl(url), reason }, noSpan);
  return { ...answer, warnings: [...answer.warnings, warning] };
}
