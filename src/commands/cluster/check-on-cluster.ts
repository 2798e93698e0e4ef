import type { Checked } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { check, type CheckOptions, needsThisMachine } from "../api/check.ts";
import { bundleOf } from "../jobs/bundle.ts";
import { jobStarter } from "../jobs/start-jobs.ts";
import { withLocalWarning, localOnlyReason, leaveQueue } from "./leave-queue.ts";
import { NoQueue } from "./connect.ts";
import { joinOrReason } from "./join-queue.ts";
import { deadlineIn } from "../../runtime/clock.ts";
import type { StartEngine } from "../task/internal-options.ts";
import { plans } from "../runner/plans.ts";
import { runPlan } from "../runner/run-plan.ts";
import type { Search } from "../runner/stage.ts";

/** Checks a model both locally and on the workers of a queue, and returns the strongest answer. If the queue is
 *  unavailable, the check runs locally, with a warning (W751). */
export async function checkOnCluster(model: Model, options: CheckOptions, url: string): Promise<Checked> {
  const search: Search = (text, own) => checkOneText(text, own, url);
  return runPlan(plans.jobs, { name: "check", search }, model, options);
}

async function checkOneText(model: Model, options: CheckOptions, url: string): Promise<Checked> {
  if (model.lowered === null) return check(model, options);
  if (needsThisMachine(options)) return withLocalWarning(await check(model, options), url, localOnlyReason);
  const deadline = deadlineIn(options.timeoutSeconds ?? null);
  const bundle = bundleOf(model);
  const joining = joinOrReason(url, bundle, (text) => options.onNote?.(text));
  const starting = joining.then((queue) =>
    queue instanceof NoQueue ? null : jobStarter(model, bundle.hash, queue, deadline.left),
  );
  return leaveQueue(check(model, { ...options, elsewhere: whenReady(starting) }), joining, url, deadline);
}

/** Returns a starter that defers each remote engine until `starting` resolves, so that the local engines need not wait
 *  for the connection. If there is no queue (null), the remote engine ends at once, with a failure. */
function whenReady(starting: Promise<StartEngine | null>): StartEngine {
  return (engine, options, emit, awaited) => {
    let isStopped = false;
    let stopEngine = async (): Promise<void> => {};
    void starting.then((start) => {
      if (isStopped) return;
      if (start === null) emit({ kind: "failure", failure: "memory", message: "" });
      else stopEngine = start(engine, options, emit, awaited);
    });
    return async () => {
      isStopped = true;
      await stopEngine();
    };
  };
}
