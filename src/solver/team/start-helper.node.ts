// Starts the helper threads of a `SatTeam` under Node.js. The solver is synchronous, so it waits for a result with
// `Atomics.wait` on a shared flag, and then reads the message without the event loop.
import { MessageChannel, type MessagePort, receiveMessageOnPort, type Worker } from "node:worker_threads";
import { tuning } from "../../runtime/index.ts";
import { heapForHelper } from "../../runtime/memory.node.ts";
import { startWorker } from "../../runtime/start-worker.node.ts";
import type { HelperPort, JobResult, StartHelper } from "./job.ts";

/** The message that adds a helper to a thread. It sets `isDone` after each job, with or without a result on `port`. */
export interface HelperStart {
  readonly port: MessagePort;
  readonly isDone: Int32Array;
}

/** Returns the function that starts each of `count` helpers. They share at most `threads` worker threads, which changes
 *  none of their results. */
export function helperStarter(count: number, threads: number): StartHelper | undefined {
  const workers: Promise<Worker | null>[] = [];
  let started = 0;
  return async () => {
    const index = started++ % threads;
    workers[index] ??= startThread(Math.ceil(count / threads));
    const worker = await workers[index];
    return worker && helperIn(worker);
  };
}

/** Starts a thread with the heap for this many helpers. It does not keep the process alive once it is ready. */
async function startThread(helpers: number): Promise<Worker | null> {
  const heap = { megabytes: helpers * heapForHelper(), youngMegabytes: tuning.team.youngMegabytes };
  const worker = startWorker("sat-helper-worker", undefined, { ...heap, isMuted: true });
  const isReady = await new Promise<boolean>((resolve) => {
    worker.once("message", () => resolve(true));
    worker.on("error", () => resolve(false));
    worker.once("exit", () => resolve(false));
  });
  worker.unref();
  return isReady ? worker : null;
}

function helperIn(worker: Worker): HelperPort {
  const { port1: port, port2 } = new MessageChannel();
  const isDone = new Int32Array(new SharedArrayBuffer(4));
  worker.postMessage({ port: port2, isDone } satisfies HelperStart, [port2]);
  return {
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
}
