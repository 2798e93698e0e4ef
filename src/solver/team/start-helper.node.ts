// Starts a helper thread of a `SatTeam` under Node.js. The solver is synchronous, so it waits for a result with
// `Atomics.wait` on a shared flag, and then reads the message without the event loop.
import { MessageChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";
import { tuning } from "../../runtime/index.ts";
import { heapForHelper } from "../../runtime/memory.node.ts";
import { startWorker } from "../../runtime/start-worker.node.ts";
import type { HelperPort, JobResult, StartHelper } from "./job.ts";

/** The `workerData` of a helper. It sets `isDone` after each job, with or without a result on `port`. */
export interface HelperStart {
  readonly port: MessagePort;
  readonly isDone: Int32Array;
}

/** Starts a helper in a worker thread, which does not keep the process alive once it is ready. */
export const startHelper: StartHelper | undefined = async () => {
  const { port1: port, port2 } = new MessageChannel();
  const isDone = new Int32Array(new SharedArrayBuffer(4));
  const start: HelperStart = { port: port2, isDone };
  const heap = { megabytes: heapForHelper(), youngMegabytes: tuning.team.youngMegabytes };
  const worker = startWorker("sat-helper-worker", start, { ...heap, ports: [port2], isMuted: true });
  const isReady = await new Promise<boolean>((resolve) => {
    worker.once("message", () => resolve(true));
    worker.on("error", () => resolve(false));
    worker.once("exit", () => resolve(false));
  });
  worker.unref();
  const helper: HelperPort = {
    post(job) {
      Atomics.store(isDone, 0, 0);
      port.postMessage(job);
    },
    take(givesUp) {
      const { waitMilliseconds, maxWaits } = tuning.team;
      for (let waits = 0; Atomics.load(isDone, 0) === 0; ) {
        const isLate = Atomics.wait(isDone, 0, 0, waitMilliseconds) === "timed-out";
        if (isLate && (givesUp() || ++waits === maxWaits)) return null;
      }
      const result: JobResult | undefined = receiveMessageOnPort(port)?.message;
      return result ?? null;
    },
    stop() {
      port.close();
      void worker.terminate();
    },
  };
  return isReady ? helper : null;
};
