import { writeSync } from "node:fs";
import type { Worker } from "node:worker_threads";
import { Leftovers } from "./leftovers.node.ts";
import { heapOfWorker, residentLimit } from "./memory.node.ts";
import { startWorker } from "./start-worker.node.ts";
import { isOutOfMemory } from "./is-out-of-memory.ts";
import type { Crash, LeftoverMessage, ParentMessage } from "./supervised-messages.ts";

/** Faster than a few threads can touch new pages, so the next sample comes before the limit is reached. */
const megabytesPerMillisecond = 8;

/** At that rate, the growth between two samples stays within `tuning.memory.reserve`. */
const minSampleMilliseconds = 4;

// Main thread of a supervised child process. The work runs in a worker, which has a deep stack; this thread stays idle,
// so it can always kill the process: when the parent is gone, or resident memory exceeds the budget.
const leftovers = new Leftovers();
let worker: Worker | undefined;

// Ctrl-C reaches the whole process group, and the parent decides what it means.
for (const name of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(name, () => {});
process.on("disconnect", die);
process.on("uncaughtException", fail);
process.on("message", (message: ParentMessage) => {
  if (!process.connected) return die();
  if (message.kind === "again") process.chdir(message.directory); // a worker cannot do that
  if (message.kind !== "start") return worker?.postMessage(message);
  // the variable was unset for a fast start, but specs and external solvers must see the user's environment
  if (message.extraCertificates !== undefined) process.env.NODE_EXTRA_CA_CERTS = message.extraCertificates;
  watchMemory(residentLimit(message.megabytes));
  worker = startWorker(message.name, message.data, { megabytes: heapOfWorker(message.megabytes, 1) })
    .on("message", (noted: LeftoverMessage) => leftovers.note(noted))
    .on("error", fail)
    .on("exit", (code) => fail(new Error(`the checking thread ends with a result (it ended with code ${code})`)));
});

/** Kills the process when its resident memory exceeds the limit. Samples more often as the limit comes nearer. */
function watchMemory(limit: () => number): void {
  const headroom = (megabytes: number): number => limit() - megabytes;
  // The peak is read first, because that needs no file descriptor. But it may be inherited from the parent process, so
  // only the current size can show that the limit is exceeded.
  const belowPeak = headroom(process.resourceUsage().maxRSS / 1024);
  const left = belowPeak > 0 ? belowPeak : headroom(process.memoryUsage.rss() / 2 ** 20);
  if (left < 0) dieOfMemory();
  const millisecondsToLimit = left / megabytesPerMillisecond;
  setTimeout(watchMemory, Math.max(minSampleMilliseconds, Math.min(1000, millisecondsToLimit)), limit);
}

/** Reports an error to the parent, and kills this process. */
function fail(error: Error): void {
  if (isOutOfMemory(error)) dieOfMemory();
  process.send?.({ kind: "crash", message: error.message, stack: error.stack ?? "" } satisfies Crash, die);
}

function dieOfMemory(): void {
  try {
    writeSync(2, "out of memory\n"); // the parent looks for this text, since Windows reports no signal
  } finally {
    die();
  }
}

/** Cleans up and kills this process; `process.exit` would wait for the workers. */
function die(): void {
  leftovers.remove();
  process.kill(process.pid, "SIGKILL");
}
