import type { Checked } from "../answer/index.ts";
import { Slots } from "../../base/slots.ts";
import type { Model } from "../../frontend/model/index.ts";
import { check, type CheckOptions, needsThisMachine } from "../api/check.ts";
import { begin } from "../task/run.ts";
import { type Combination, sweep } from "../api/sweep.ts";
import { bundleOf } from "../jobs/bundle.ts";
import { jobStarter, type Runner } from "../jobs/start-jobs.ts";
import { NoQueue } from "./connect.ts";
import { withLocalWarning, localOnlyReason, leaveQueue } from "./leave-queue.ts";
import { joinOrReason } from "./join-queue.ts";
import { deadlineIn } from "../../runtime/clock.ts";
import { plans } from "../runner/plans.ts";
import { runPlan } from "../runner/run-plan.ts";
import type { Search } from "../runner/stage.ts";

/** The worker slots that one check can keep busy. This determines how many combinations run at a time. */
const minSlotsPerCheck = 4;

/** Checks a model with each combination of constants, under one time limit. The queue's workers check several
 *  combinations in parallel, while this machine checks one at a time. If the queue is unavailable, the sweep runs
 *  locally, with a warning (W751). */
export async function sweepOnCluster(
  model: Model,
  combinations: readonly Combination[],
  options: CheckOptions,
  url: string,
): Promise<Checked> {
  if (needsThisMachine(options))
    return withLocalWarning(await sweep(model, combinations, options, check), url, localOnlyReason);
  const run = begin(options);
  const bundle = bundleOf(model, combinations);
  const joined = await joinOrReason(url, bundle, (text) => options.onNote?.(text));
  const remainingOptions = { ...options, timeoutSeconds: run.budget.deadline.left() ?? undefined };
  if (joined instanceof NoQueue)
    return withLocalWarning(await sweep(model, combinations, remainingOptions, check), url, joined.message);
  const concurrency = Math.min(combinations.length, Math.max(1, Math.floor(joined.places / minSlotsPerCheck)));
  // Each of the concurrent checks gets an equal share of the worker slots.
  const runner: Runner = { ...joined, places: Math.ceil(joined.places / concurrency) };
  const localSlots = new Slots(1);
  const checkCombination = async (instance: Model, checkOptions: CheckOptions): Promise<Checked> => {
    const { left } = deadlineIn(checkOptions.timeoutSeconds ?? null);
    const turn = localSlots.take(); // the remote engines start at once, and the local ones wait for this
    try {
      return await check(instance, {
        ...checkOptions,
        elsewhere: jobStarter(instance, bundle.hash, runner, left),
        turn,
      });
    } finally {
      void turn.then(() => localSlots.release());
    }
  };
  const search: Search = (text, own) => sweep(text, combinations, own, checkCombination, concurrency);
  return leaveQueue(
    runPlan(plans.jobs, { name: "check", search }, model, remainingOptions),
    Promise.resolve(joined),
    url,
    run.budget.deadline,
  );
}
