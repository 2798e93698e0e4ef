import type { Checked } from "../../../answer/index.ts";
import { within } from "../../../runtime/within.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { check, type CheckOptions, isForBounded } from "../../../api/check.ts";
import { whenReady } from "./when-ready.ts";
import { bundleOf } from "../bundle.ts";
import { jobStarter } from "../start-jobs.ts";
import { alone, forThisMachine } from "./alone.ts";
import { NoQueue } from "./connect.ts";
import { joinOrReason } from "./join-queue.ts";

/** Checks a model here and on the workers of a queue; the strongest answer counts. Without the queue, the check is the same
 *  as without `url`, with a warning (W751). */
export async function checkOnCluster(model: Model, options: CheckOptions, url: string): Promise<Checked> {
  if (model.lowered === null) return check(model, options);
  if (isForBounded(options)) return alone(await check(model, options), url, forThisMachine);
  const bundle = bundleOf(model);
  const joining = joinOrReason(url, bundle, (text) => options.onNote?.(text));
  const starting = joining.then((queue) => (queue instanceof NoQueue ? null : jobStarter(model, bundle.hash, queue)));
  const answer = check(model, { ...options, elsewhere: whenReady(starting) });
  await Promise.allSettled([answer]);
  const queue = await within(1_000, joining, null); // whoever names a wrong server wants to know it
  if (queue instanceof NoQueue) return alone(await answer, url, queue.message);
  await queue?.end();
  return answer;
}
