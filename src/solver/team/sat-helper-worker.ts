// The thread of a helper. Its caller is blocked while it waits, so each result is announced through shared memory.
import { parentPort } from "node:worker_threads";
import { invariant } from "../../base/invariant.ts";
import { HelperSession } from "./helper-session.ts";
import type { Job } from "./job.ts";
import type { HelperStart } from "./start-helper.node.ts";

/** Runs the jobs of one helper. A thread has several helpers if the machine has too few processors. */
function serve({ port, isDone }: HelperStart): void {
  const session = new HelperSession();
  port.on("message", (job: Job) => {
    try {
      port.postMessage(session.run(job));
    } finally {
      Atomics.store(isDone, 0, 1);
      Atomics.notify(isDone, 0);
    }
  });
}

invariant(parentPort !== null, "this file is run as a worker thread");
parentPort.on("message", serve).postMessage("ready");
