import type { Listener, Running } from "./executor.ts";
import { reportTask, type WorkerBody, WorkerInbox, type WorkerMessage, type WorkerTask } from "./worker-protocol.ts";
import { type Port, startWebWorker } from "./web-worker.ts";

declare const self: Port & { readonly name: string; readonly location: { readonly href: string } };

const workerName = "talus-task";

/**
 * The browser's replacement for `run-in-worker.node.ts`. It runs each task in a new web worker with the script of the
 * current one, which must call `serveTask`. A page without cross-origin isolation has no shared memory, so the worker
 * cannot be paused. It runs ahead of the schedule, which changes no outcome.
 */
export function runInWorker<Event>(task: WorkerTask<Event>, listener: Listener<Event>): Running {
  const inbox = new WorkerInbox(task, listener);
  let worker: Port | undefined;
  const stop = async (): Promise<void> => {
    inbox.close();
    worker?.terminate();
  };
  const allow = (seconds: number): void => {
    if (seconds === 0 || worker !== undefined || inbox.isClosed) return;
    worker = startWebWorker(self.location.href, workerName);
    worker.onmessage = ({ data }: { readonly data: WorkerMessage<Event> }) => {
      inbox.receive(data);
      if (inbox.isClosed) void stop();
    };
    worker.onerror = ({ message = "a web worker did not start" }) => inbox.died("bug", message);
    worker.postMessage(task.data);
  };
  return { isInline: false, allow, stop };
}

/** Runs the task if `runInWorker` has started this web worker; does nothing in any other. */
export function serveTask<Data, Event>(body: WorkerBody<Data, Event>): void {
  if (self.name !== workerName) return;
  self.onmessage = ({ data }) =>
    reportTask<Event>(
      (emit) => body(data, emit),
      (message) => self.postMessage(message),
      () => {}, // never waits
    ).then(() => self.postMessage({ kind: "ended" }));
}
