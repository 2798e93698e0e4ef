import { processors } from "../../../base/platform.node.ts";
import { exitCodes } from "../../../commands/answer/exit-code.ts";
import { NoQueue } from "../../../commands/cluster/connect.ts";
import { work } from "../../../commands/cluster/work.ts";
import { runJob, sentenceOf } from "../../../commands/jobs/run-job.ts";
import type { Settings } from "../settings.ts";
import type { Signals } from "../signals.ts";
import type { Terminal } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { megabytesOfProcess, processesWithin } from "../../../runtime/memory.node.ts";
import { shownUrl } from "../../../commands/cluster/address.ts";
import { buildId } from "../../../base/build-id.ts";

/** Runs `talus worker`: runs the jobs of a queue until Ctrl-C, and returns the exit code. */
export async function worker(settings: Settings, terminal: Terminal, signals: Signals): Promise<number> {
  const [url] = settings.paths;
  const budget = settings.options.memoryMegabytes;
  // Each slot runs one job at a time, in a process that gets an equal share of the memory budget.
  const slots = settings.options.workers ?? Math.min(processors(), processesWithin(budget));
  const memoryMegabytes = megabytesOfProcess(budget, slots);
  const log = (text: string): void => {
    if (!settings.quiet) terminal.tell(`${text}\n`);
  };
  const working = work(url, {
    slots,
    signal: signals.soon,
    answer: (job, bundle, signal) => {
      const megabytes = Math.min(job.options.memoryMegabytes ?? Infinity, memoryMegabytes);
      return runJob({ ...job, options: { ...job.options, memoryMegabytes: megabytes } }, bundle, signal);
    },
    onReady: () =>
      log(`Talus ${buildId} is waiting for jobs from ${shownUrl(url)}, ${slots} at a time; press Ctrl-C to stop.`),
    onNote: (text) => terminal.tell(`${text}\n`),
    onAnswered: ({ engine, request }, answer) => log(`${request.spec}, ${engine}: ${sentenceOf(answer)}`),
  });
  // The first Ctrl-C requeues the running jobs; the second returns without waiting for that.
  const forcedStop = new Promise<void>((resolve) =>
    signals.now.addEventListener("abort", () => resolve(), { once: true }),
  );
  try {
    await Promise.race([working, forcedStop]);
  } catch (error) {
    if (error instanceof NoQueue) throw new UsageError(`cannot take jobs from ${shownUrl(url)}: ${error.message}`);
    throw error;
  }
  return exitCodes.ok.code;
}
