import { parentPort } from "node:worker_threads";
import type { Listener, Running } from "./executor.ts";
import { interrupts } from "./interruptions.ts";
import { isOutOfMemory } from "./is-out-of-memory.ts";
import { Leftovers } from "./leftovers.node.ts";
import { adoptGrant, ThreadGrant } from "./thread-grant.ts";
import { keepsWorkers, type Lease, leaseWorker, serveTasks } from "./worker-pool.node.ts";
import { reportTask, type WorkerBody, WorkerInbox, type WorkerMessage, type WorkerTask } from "./worker-protocol.ts";

/** The message that starts a task. */
interface Start<Data> {
  readonly data: Data;
  /** The memory of a `ThreadGrant`: the worker waits inside `spend` while it has no thread. */
  readonly grant: Int32Array;
}

/** Runs a task in a worker thread, starting at its first `allow`. When it ends or is stopped, it gives up the thread,
 *  and the processes and files that it has left are removed. */
export function runInWorker<Event>(task: WorkerTask<Event>, listener: Listener<Event>): Running {
  const [inbox, grant, leftovers] = [new WorkerInbox(task, listener), new ThreadGrant(), new Leftovers()];
  let lease: Lease | undefined;
  let released: Promise<unknown> | undefined;
  const end = async (): Promise<void> => {
    inbox.close();
    if (keepsWorkers()) grant.cancel();
    released ??= lease?.release();
    await released;
    leftovers.remove();
  };
  const died = (cause: "memory" | "bug", message: string): void => {
    if (released !== undefined) return; // it was given up, or its death is already reported
    released = Promise.resolve();
    inbox.died(cause, message);
  };
  const lose = (): void => {
    died("memory", "the loss of a worker was injected");
    grant.cancel();
    released = lease?.release();
  };
  const receive = (message: WorkerMessage<Event> | { readonly kind: "idle" }): void => {
    if (message.kind === "leftover") leftovers.note(message);
    if (released !== undefined) return;
    if (interrupts("thread")) return lose();
    if (message.kind !== "idle") return inbox.receive(message);
    inbox.receive({ kind: "ended" });
    void end();
  };
  const allow = (seconds: number, threads = 1): void => {
    if (inbox.isClosed) return;
    grant.set(seconds > 0 ? threads : 0);
    if (seconds === 0 || lease !== undefined) return;
    lease = leaseWorker(task.entry, task.megabytes);
    lease.events
      .on("message", receive)
      .on("error", (error: Error) => died(isOutOfMemory(error) ? "memory" : "bug", error.message))
      .on("exit", (code) => died("bug", `a worker ended with code ${code} and no result`));
    lease.send({ data: task.data, grant: grant.memory } satisfies Start<unknown>);
  };
  return { isInline: false, allow, stop: end };
}

/** The entry point of the thread of `runInWorker`: runs `body` for each task. */
export function serveTask<Data, Event>(body: WorkerBody<Data, Event>): void {
  serveTasks<Start<Data>>(({ data, grant: memory }) => {
    const grant = new ThreadGrant(memory);
    adoptGrant(grant);
    const cancellation = new AbortController();
    const waitForThread = (): void => {
      while (!grant.admits(0)); // `admits` blocks until the grant changes
      if (grant.isCancelled) cancellation.abort();
    };
    const send = (message: WorkerMessage<Event>): void => parentPort?.postMessage(message);
    return reportTask<Event>((emit) => body(data, emit, cancellation.signal), send, waitForThread);
  });
}
