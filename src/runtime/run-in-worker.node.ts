import { parentPort } from "node:worker_threads";
import type { Listener, Running } from "./executor.ts";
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

/** A worker thread that runs tasks one after the other. Its code and its solvers stay warm between them. */
export class TaskWorker<Event> {
  readonly #leftovers = new Leftovers();
  #lease: Lease | undefined;
  /** The task that was started last. */
  #task: { readonly inbox: WorkerInbox<Event>; readonly grant: ThreadGrant } | undefined;
  #isIdle = true;
  /** Settles when the thread that was given up last has stopped working. */
  #released: Promise<unknown> = Promise.resolve();

  /**
   * Runs a task, starting at its first `allow`. Stopping an unfinished task gives up the thread, and the next task gets
   * another one. Precondition: the previous task was stopped or has ended.
   */
  run(task: WorkerTask<Event>, listener: Listener<Event>): Running {
    const inbox = new WorkerInbox(task, listener);
    const grant = new ThreadGrant();
    const allow = (seconds: number, threads = 1): void => {
      if (inbox.isClosed) return;
      grant.set(seconds > 0 ? threads : 0);
      if (seconds === 0 || this.#task?.inbox === inbox) return;
      this.#task = { inbox, grant };
      this.#isIdle = false;
      this.#lease ??= this.#leaseFor(task);
      this.#lease.send({ data: task.data, grant: grant.memory } satisfies Start<unknown>);
    };
    const stop = async (): Promise<void> => {
      inbox.close();
      if (this.#task?.inbox === inbox && !this.#isIdle) await this.end();
    };
    return { isInline: false, allow, stop };
  }

  /** Gives up the thread, and removes the processes and files that it has left. */
  async end(): Promise<void> {
    const lease = this.#lease;
    this.#lease = undefined;
    this.#task?.inbox.close();
    if (keepsWorkers()) this.#task?.grant.cancel();
    if (lease !== undefined) this.#released = lease.release();
    await this.#released;
    this.#leftovers.remove();
  }

  #leaseFor(task: WorkerTask<Event>): Lease {
    const lease = leaseWorker(task.entry, task.megabytes);
    const died = (cause: "memory" | "bug", message: string): void => {
      if (this.#lease !== lease) return; // it was given up, or its death is already reported
      this.#lease = undefined;
      this.#task?.inbox.died(cause, message);
    };
    lease.events
      .on("message", (message: WorkerMessage<Event> | { readonly kind: "idle" }) => {
        if (message.kind === "leftover") this.#leftovers.note(message);
        if (this.#lease !== lease) return;
        if (message.kind !== "idle") return this.#task?.inbox.receive(message);
        this.#isIdle = true;
        this.#task?.inbox.receive({ kind: "ended" });
        if (task.staysWarm !== true) void this.end();
      })
      .on("error", (error: Error) => died(isOutOfMemory(error) ? "memory" : "bug", error.message))
      .on("exit", (code) => died("bug", `a worker ended with code ${code} and no result`));
    return lease;
  }
}

/** The entry point of the thread of a `TaskWorker`: runs `body` for each task. */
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
