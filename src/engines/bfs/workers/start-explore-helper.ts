import { MessageChannel } from "node:worker_threads";
import { InternalError } from "../../../base/invariant.ts";
import type { HelperThread } from "../expansion/helper-thread.ts";
import { copyOf, type Model } from "../../../frontend/model/index.ts";
import { leaseWorker } from "../../../runtime/worker-pool.node.ts";
import { tuning } from "../../../runtime/index.ts";
import type { ExploreWorkerData } from "./explore-worker.ts";

/** Starts helper threads of a search that get a copy of the model; undefined where only this thread can read its
 *  files. `megabytes`: limit of the heap of each. */
export function startExploreHelper(
  model: Model,
  megabytes: number,
): ((start: ExploreWorkerData["start"]) => HelperThread) | undefined {
  const copy = copyOf(model);
  if (copy === null) return undefined;
  return (start) => {
    const data: Omit<ExploreWorkerData, "port"> = { model: copy, start };
    return startThread("explore-worker", megabytes, data);
  };
}

/** Starts a helper thread of the compiled search. Its data is outside the heap. */
export function startKernelThread(): HelperThread {
  return startThread("kernel-worker", tuning.memory.minHeap, {});
}

/** Leases a worker, and sends it `data` with the other end of the thread's port. */
function startThread(worker: string, megabytes: number, data: object): HelperThread {
  const { port1, port2 } = new MessageChannel();
  const { events, send, release } = leaseWorker(worker, megabytes);
  send({ ...data, port: port2 }, [port2]);
  let ended = false;
  const failure = new Promise<never>((_, reject) => {
    events.on("error", reject);
    events.on("exit", (code: number) => {
      if (!ended) reject(new InternalError(`a helper thread lives as long as the search (it ended with code ${code})`));
    });
  });
  failure.catch(() => undefined); // also when nobody waits for it
  return {
    port: port1,
    failure,
    async end() {
      ended = true;
      port1.close();
      await release();
    },
  };
}
