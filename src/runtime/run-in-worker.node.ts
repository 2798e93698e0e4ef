import { parentPort, type Worker, workerData } from "node:worker_threads";
import type { Listener, Running } from "./executor.ts";
import { startWorker } from "./start-worker.node.ts";
import { isOutOfMemory } from "./is-out-of-memory.ts";
import { reportTask, type WorkerBody, WorkerInbox, type WorkerMessage, type WorkerTask } from "./worker-protocol.ts";

interface Start<Data> {
  readonly data: Data;
  /** One shared word: the worker waits inside `spend` while it is `paused`. */
  readonly gate: Int32Array;
}

const [paused, open] = [0, 1];

/** Runs a task in a worker thread, which starts when it is first allowed to work. */
export function runInWorker<Event>(task: WorkerTask<Event>, listener: Listener<Event>): Running {
  const gate = new Int32Array(new SharedArrayBuffer(4));
  const inbox = new WorkerInbox(task, listener);
  let worker: Worker | undefined;
  const stop = async (): Promise<void> => {
    inbox.close();
    await worker?.terminate();
  };
  const start = (): Worker =>
    startWorker(task.entry, { data: task.data, gate } satisfies Start<unknown>, { megabytes: task.megabytes })
      .on("message", (message: WorkerMessage<Event>) => {
        inbox.receive(message);
        if (inbox.isClosed) void stop(); // a solver's threads would keep it alive
      })
      .on("error", (error) => inbox.died(isOutOfMemory(error) ? "memory" : "bug", error.message))
      .on("exit", (code) => inbox.died("bug", `a worker ended with code ${code} and no result`));
  const allow = (seconds: number): void => {
    Atomics.store(gate, 0, seconds > 0 ? open : paused);
    if (seconds === 0 || inbox.isClosed) return;
    Atomics.notify(gate, 0);
    worker ??= start();
  };
  return { isInline: false, allow, stop };
}

/** The entry of a worker that `runInWorker` has started. */
export function serveTask<Data, Event>(body: WorkerBody<Data, Event>): void {
  const { data, gate }: Start<Data> = workerData;
  reportTask<Event>(
    (emit) => body(data, emit),
    (message) => parentPort?.postMessage(message),
    () => Atomics.wait(gate, 0, paused),
  );
}
