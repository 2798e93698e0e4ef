import type { EngineName, Details } from "../answer/index.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import type { Model, ModelRequest } from "../../frontend/model/index.ts";
import { revived } from "../portfolio/revive-evidence.ts";
import { processors } from "../task/machine.node.ts";
import { tuning } from "../../runtime/index.ts";
import { defaultMegabytes, processesWithin } from "../../runtime/memory.node.ts";
import { threadsAtOnce } from "../../runtime/threads-at-once.node.ts";
import type { Options } from "../api/options.ts";
import { bundleOf } from "./bundle.ts";
import { type JobOptions, newJob } from "./job.ts";
import { runJob } from "./run-job.ts";
import type { Runner } from "./start-jobs.ts";

/** Checks one mutant at a time, see `checkMutant`. Never rejects: without an answer, the verdict is `unknown`. */
export type MutantChecker = (
  mutant: { readonly request: ModelRequest; readonly lead: EngineName; readonly workSeconds: number },
  signal: AbortSignal,
) => Promise<Evidence<Details>>;

/** Returns a checker for each process of this machine and each worker slot of `remote`. Each runs a mutant as a job. */
export function mutantCheckers(model: Model, options: Options, remote: Runner | null): readonly MutantChecker[] {
  const { seed = 1, crossCheck = true, workers = processors(), memoryMegabytes = defaultMegabytes() } = options;
  const bundle = bundleOf(model);
  const checkersOf = ({ places, run }: Runner, extraOptions: Partial<JobOptions>): readonly MutantChecker[] => {
    const checker: MutantChecker = ({ request, lead, workSeconds }, signal) => {
      // Counted work limits a mutant, not time, so that the result does not depend on the machine's load.
      const timeoutSeconds = tuning.queue.unlimitedSeconds;
      const jobOptions = {
        seed,
        crossCheck,
        ...(options.trustView && { trustView: true }),
        workSeconds,
        timeoutSeconds,
        ...extraOptions,
      };
      return run(newJob({ bundle: bundle.hash, request, engine: lead, options: jobOptions }), signal);
    };
    return Array.from({ length: places }, () => checker);
  };
  const processes = Math.min(threadsAtOnce(workers), processesWithin(memoryMegabytes));
  const local: Runner = { places: processes, run: (job, signal) => runJob(job, bundle, signal).then(revived) };
  return [
    ...checkersOf(local, { memoryMegabytes: Math.floor(memoryMegabytes / processes) }),
    ...(remote === null ? [] : checkersOf(remote, {})),
  ];
}
