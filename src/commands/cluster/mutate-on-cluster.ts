import type { Checked } from "../answer/index.ts";
import { mutate, type MutateOptions, mutateWith } from "../api/mutate.ts";
import type { Model } from "../../frontend/model/index.ts";
import { bundleOf } from "../jobs/bundle.ts";
import { withLocalWarning, localOnlyReason } from "./leave-queue.ts";
import { NoQueue } from "./connect.ts";
import { joinOrReason } from "./join-queue.ts";
import { mutantCheckers } from "../jobs/mutant-checkers.ts";

/** Divides the mutants between this machine and the workers of a queue. If the queue is unavailable, all run locally,
 *  with a warning (W751). */
export async function mutateOnCluster(model: Model, options: MutateOptions, url: string): Promise<Checked> {
  if (options.mutant !== undefined) return withLocalWarning(await mutate(model, options), url, localOnlyReason);
  const queue = await joinOrReason(url, bundleOf(model), (text) => options.onNote?.(text));
  if (queue instanceof NoQueue) return withLocalWarning(await mutate(model, options), url, queue.message);
  return mutateWith(model, options, mutantCheckers(model, options, queue)).finally(queue.end);
}
