import type { Checked, Details } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { needsThisMachine } from "../api/check.ts";
import { induct, type InductOptions } from "../api/induct.ts";
import { bundleOf } from "../jobs/bundle.ts";
import { concludeInduction } from "../jobs/conclude-induction.ts";
import { inductionOf, type Job, newJob } from "../jobs/job.ts";
import { splitJob } from "../jobs/split-job.ts";
import { firstAttemptSeconds, type TimeLeft, runParts } from "../jobs/start-jobs.ts";
import { withLocalWarning, localOnlyReason, leaveQueue } from "./leave-queue.ts";
import { NoQueue } from "./connect.ts";
import { joinOrReason, type Queued } from "./join-queue.ts";
import { deadlineIn } from "../../runtime/clock.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import { plans } from "../runner/plans.ts";
import { runPlan } from "../runner/run-plan.ts";
import type { Search } from "../runner/stage.ts";

/** Checks an induction both locally and, split by obligation, on the workers of a queue. The first to finish gives the
 *  answer. If the queue is unavailable, the check runs locally, with a warning (W751). */
export async function inductOnCluster(model: Model, options: InductOptions, url: string): Promise<Checked> {
  const search: Search = (text, own) => inductOneText(text, { ...options, ...own }, url);
  return runPlan(plans.jobs, { name: "induct", search }, model, options);
}

async function inductOneText(model: Model, options: InductOptions, url: string): Promise<Checked> {
  if (needsThisMachine(options) || options.only === true)
    return withLocalWarning(await induct(model, options), url, localOnlyReason);
  const deadline = deadlineIn(options.timeoutSeconds ?? null);
  const bundle = bundleOf(model, [], options);
  const joining = joinOrReason(url, bundle, (text) => options.onNote?.(text));
  const loserCancellation = new AbortController();
  const signal = AbortSignal.any([loserCancellation.signal, ...(options.signal === undefined ? [] : [options.signal])]);
  const local = induct(model, { ...options, signal });
  const remote = joining.then((queue) =>
    queue instanceof NoQueue || signal.aborted
      ? null
      : inductByJobs(model, options, bundle.hash, queue, signal, deadline.left),
  );
  // Without a remote verdict, wait for the local one.
  const first = Promise.race([local, remote.then((answer) => answer ?? local)]).finally(() =>
    loserCancellation.abort(),
  );
  return leaveQueue(first, joining, url, deadline);
}

/** Has the workers decide the obligations, and returns the resulting verdict; null if it is `unknown`. */
async function inductByJobs(
  model: Model,
  options: InductOptions,
  bundleHash: string,
  queued: Queued,
  signal: AbortSignal,
  timeLeft: TimeLeft,
): Promise<Checked | null> {
  const { encoding } = options;
  const jobOptions = {
    ...inductionOf(options),
    timeoutSeconds: firstAttemptSeconds,
    ...(encoding === undefined ? {} : { encoding }),
  };
  const job = newJob({ bundle: bundleHash, request: model.request, engine: "induction", options: jobOptions });
  const runPart = (part: Job): Promise<Evidence<Details>> => queued.run(part, signal);
  const answer = await runParts(splitJob(model, job, queued.places), runPart, signal, timeLeft);
  const concluded = await concludeInduction(model, [{ job, answer }], options);
  return concluded?.verdict.kind === "unknown" ? null : concluded;
}
