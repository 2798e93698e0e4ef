import type { Checked } from "../../answer/index.ts";
import { type MutantChecker, type MutateOptions, mutateWith } from "../../api/mutate.ts";
import type { Model } from "../../frontend/model/index.ts";
import { processors } from "../../portfolio/run/machine.node.ts";
import { defaultMegabytes, processesWithin } from "../../runtime/memory.node.ts";
import { bundleOf } from "./bundle.ts";
import { type JobOptions, newJob } from "./job.ts";
import { runJob } from "./run-job.ts";
import type { Runner } from "./start-jobs.ts";
import { revived } from "../../portfolio/result.ts";
import { tuning } from "../../runtime/index.ts";

/** Mutation testing: checks the model, then changes one place of its behaviour at a time and checks whether a property
 *  notices. `details.mutation` has the mutants, unless the original fails. */
export function mutate(model: Model, options: MutateOptions = {}): Promise<Checked> {
  return mutateAsJobs(model, options, null);
}

/** Runs each mutant as a job, in a process of this machine or on `remote`. */
export function mutateAsJobs(model: Model, options: MutateOptions, remote: Runner | null): Promise<Checked> {
  const { seed = 1, crossCheck = true, workers = processors(), memoryMegabytes = defaultMegabytes() } = options;
  const bundle = bundleOf(model);
  const checkersOf = ({ places, run }: Runner, more: Partial<JobOptions>): readonly MutantChecker[] =>
    Array.from({ length: places }, () => ({ request, lead, workSeconds }, signal) => {
      const own = { seed, crossCheck, workSeconds, timeoutSeconds: tuning.queue.unlimitedSeconds, ...more };
      return run(newJob({ bundle: bundle.hash, request, engine: lead, options: own }), signal);
    });
  const places = Math.min(workers, processesWithin(memoryMegabytes));
  const local: Runner = { places, run: (job, signal) => runJob(job, bundle, signal).then(revived) };
  return mutateWith(model, options, [
    ...checkersOf(local, { memoryMegabytes: Math.floor(memoryMegabytes / places) }),
    ...(remote === null ? [] : checkersOf(remote, {})),
  ]);
}
