import { parentPort, type Worker, workerData } from "node:worker_threads";
import type { Listener, Running } from "./executor.ts";
import { isOutOfMemory } from "./is-out-of-memory.ts";
import { Leftovers } from "./leftovers.node.ts";
import { startWorker } from "./start-worker.node.ts";
import { adoptGrant, ThreadGrant } from "./thread-grant.ts";
import { reportTask, type WorkerBody, WorkerInbox, type WorkerMessage, type WorkerTask } from "./worker-protocol.ts";

/** The `workerData` of the thread: its first task. Later tasks arrive as messages. */
interface Start<Data> {
  readonly data: Data;
  /** The memory of a `ThreadGrant`: the worker waits inside `spend` while it has no thread. */
  readonly grant: Int32Array;
}

/** A worker thread that runs tasks one after the other. Its code and its solvers stay warm between them. */
export class TaskWorker<Event> {
  readonly #grant = new ThreadGrant();
  readonly #leftovers = new Leftovers();
  #worker: Worker | undefined;
  /** The inbox of the task that was started last. */
  #inbox: WorkerInbox<Event> | undefined;
  #isIdle = true;

  /**
   * Runs a task, starting at its first `allow`. Stopping an unfinished task ends the thread, and the next task gets a
   * new one. Precondition: the previous task was stopped or has ended.
   */
  run(task: WorkerTask<Event>, listener: Listener<Event>): Running {
    const inbox = new WorkerInbox(task, listener);
    const allow = (seconds: number, threads = 1): void => {
      if (inbox.isClosed) return;
      this.#grant.set(seconds > 0 ? threads : 0);
      if (seconds > 0 && this.#inbox !== inbox) this.#start(task, inbox);
    };
    const stop = async (): Promise<void> => {
      inbox.close();
      if (this.#inbox === inbox && !this.#isIdle) await this.end();
    };
    return { isInline: false, allow, stop };
  }

  /** Ends the thread, and removes the processes and files that it has left. */
  async end(): Promise<void> {
    const worker = this.#worker;
    this.#inbox?.close();
    this.#worker = undefined;
    await worker?.terminate();
    this.#leftovers.remove();
  }

  #start(task: WorkerTask<Event>, inbox: WorkerInbox<Event>): void {
    this.#inbox = inbox;
    this.#isIdle = false;
    if (this.#worker !== undefined) return this.#worker.postMessage(task.data);
    const start: Start<unknown> = { data: task.data, grant: this.#grant.memory };
    const worker = startWorker(task.entry, start, { megabytes: task.megabytes });
    const died = (cause: "memory" | "bug", message: string): void => {
      if (this.#worker !== worker) return; // it was ended on purpose, or its death is already reported
      this.#worker = undefined;
      this.#inbox?.died(cause, message);
    };
    this.#worker = worker
      .on("message", (message: WorkerMessage<Event>) => {
        if (message.kind === "leftover") this.#leftovers.note(message);
        if (this.#worker !== worker) return;
        this.#isIdle ||= message.kind === "ended";
        this.#inbox?.receive(message);
        if (message.kind === "ended" && task.staysWarm !== true) void this.end();
      })
      .on("error", (error) => died(isOutOfMemory(error) ? "memory" : "bug", error.message))
      .on("exit", (code) => died("bug", `a worker ended with code ${code} and no result`));
  }
}

/** The entry point of the thread of a `TaskWorker`: runs `body` for each task. */
export function serveTask<Data, Event>(body: WorkerBody<Data, Event>): void {
  const start: Start<Data> = workerData;
  const grant = new ThreadGrant(start.grant);
  adoptGrant(grant);
  const send = (message: WorkerMessage<Event>): void => {
    parentPort?.postMessage(message);
    // Listen for the next task only now: a listener would keep the thread of a stalled task alive, and its scheduler
    // would wait forever.
    if (message.kind === "ended") parentPort?.once("message", serve);
  };
  const waitForThread = (): void => {
    while (!grant.admits(0)); // `admits` blocks until the grant changes
  };
  const serve = (data: Data): void => reportTask<Event>((emit) => body(data, emit), send, waitForThread);
  serve(start.data);
}
