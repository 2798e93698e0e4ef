// Worker threads that serve one task after another, so that a program which runs many checks starts them only once.
import { AsyncResource } from "node:async_hooks";
import { EventEmitter } from "node:events";
import { getEnvironmentData, parentPort, setEnvironmentData, type Worker } from "node:worker_threads";
import { invariant } from "../base/invariant.ts";
import { IdlePool } from "./idle-pool.ts";
import { saveCode } from "./save-code.ts";
import { startWorker } from "./start-worker.node.ts";
import { Account, switchTo, ticksPerSecond } from "./work.ts";

/** Each idle worker holds about 30 MB. */
const maxIdleWorkers = 16;
const idleSeconds = 10;

/** The wait for a cancelled task to end: less than the start of a new worker. */
const graceSeconds = 0.1;

/** A worker is kept only after a task of at most this work. After a longer one, a new start hardly matters. */
const maxWorkSeconds = 2;

/** The message with which a worker ends a task. A long task leaves a large heap, which an idle thread never collects. */
interface Idle {
  readonly kind: "idle";
  readonly isSmall: boolean;
}

/** The use of a worker, which runs `serveTasks`. */
export interface Lease {
  /** The worker's events, in the asynchronous context of the call that leased it. The worker itself emits them in that
   *  of the call that started it. The owner must ignore the `Idle` message. */
  readonly events: Pick<EventEmitter, "on">;
  /** Sends a task. Precondition: the worker has finished the previous one. */
  readonly send: (task: unknown, ports?: Parameters<Worker["postMessage"]>[1]) => void;
  /** Returns the worker to the pool if its task ends within `graceSeconds`, and terminates it otherwise. */
  readonly release: () => Promise<void>;
}

/** The key of environment data, which new threads inherit. */
const oneRunKey = "talus.oneRun";

/** Declares that this process ends after one run, so that none of its threads keeps idle workers. */
export function keepNoWorkers(): void {
  setEnvironmentData(oneRunKey, true);
}

/** Whether `release` may keep a worker. If not, its task need not be asked to stop. */
export const keepsWorkers = (): boolean => getEnvironmentData(oneRunKey) !== true;

const pool = new IdlePool<Worker>(maxIdleWorkers, idleSeconds, (worker) => void worker.terminate());

/** Returns an idle worker of the bundle `name` with this heap limit, or starts one. */
export function leaseWorker(name: string, megabytes: number): Lease {
  // a thread has a copy of the environment from its start
  const key = JSON.stringify([name, megabytes, process.env]);
  const worker = pool.take(key) ?? startWorker(name, undefined, { megabytes });
  removeListeners(worker).ref();
  let isReusable = Promise.resolve(true);
  let finish = (_isReusable: boolean): void => {};
  worker
    .on("message", (message: Idle | { readonly kind: "other" }) => message.kind === "idle" && finish(message.isSmall))
    .on("exit", () => finish(false));
  const events: EventEmitter = new EventEmitter();
  for (const name of ["message", "error", "exit"])
    worker.on(
      name,
      AsyncResource.bind((value: unknown) => void events.emit(name, value)),
    );
  return {
    events,
    send(task, ports) {
      isReusable = new Promise((resolve) => {
        finish = resolve;
      });
      worker.postMessage(task, ports);
    },
    async release() {
      const timer = setTimeout(finish, graceSeconds * 1000, false);
      const isKept = keepsWorkers() && (await isReusable) && worker.threadId >= 0;
      clearTimeout(timer);
      if (!isKept) return void (await worker.terminate());
      const drop = (): void => pool.drop(worker);
      removeListeners(worker).on("error", drop).on("exit", drop).unref();
      pool.keep(worker, key);
    },
  };
}

const removeListeners = (worker: Worker): Worker =>
  worker.removeAllListeners("message").removeAllListeners("error").removeAllListeners("exit");

/** The body of a leased worker: runs `serve` for each task, with a work counter that starts at zero. */
export function serveTasks<Task>(serve: (task: Task) => Promise<void>): void {
  const port = parentPort;
  invariant(port !== null, "tasks are served in a worker");
  // There is no listener during a task: it would keep a stalled thread alive, and its owner would wait forever.
  port.once("message", async (task: Task) => {
    const account = new Account(null);
    switchTo(account);
    await serve(task);
    saveCode();
    const isSmall = account.ticks + account.mutedTicks <= maxWorkSeconds * ticksPerSecond;
    port.postMessage({ kind: "idle", isSmall } satisfies Idle);
    serveTasks(serve);
  });
}
