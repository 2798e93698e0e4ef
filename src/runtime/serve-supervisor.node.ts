import { parentPort, receiveMessageOnPort, workerData } from "node:worker_threads";
import { InternalError, invariant } from "../base/invariant.ts";
import { isStackOverflow } from "../base/is-stack-overflow.ts";
import { watchLeftovers } from "../base/leftover.ts";
import { writeFrame } from "./frames.node.ts";
import { isOutOfMemory } from "./is-out-of-memory.ts";
import { saveCode } from "./save-code.ts";
import type { ChildMessage, Crash, Ending, LeftoverMessage, WorkerOrder, WorkerStart } from "./supervised-messages.ts";
import { dedicateThread } from "./trial.ts";
import { Account, switchTo } from "./work.ts";
import { keepNoWorkers } from "./worker-pool.node.ts";

/** The connection from supervised work to the parent process that called `supervise`. */
export interface Supervisor<Event> {
  /** An emitted event reaches the parent even if this process dies right afterwards. */
  readonly emit: (event: Event) => void;
  readonly signal: AbortSignal;
  /** Updates `signal` in a computation that does not return to the event loop. */
  readonly poll: () => void;
}

/** The body of a worker that `supervise` starts: runs `work` and sends its result, or the reason why there is none.
 *  A `WarmChild` runs it again for each further request. */
export function serveSupervisor<Request, Event, Result>(
  work: (request: Request, supervisor: Supervisor<Event>) => Promise<Result>,
): void {
  const port = parentPort;
  invariant(port !== null, "supervised work runs in a worker");
  const { request, pipe, isWarm }: WorkerStart<Request> = workerData;
  const send = (message: ChildMessage<Event, Result>): void => writeFrame(pipe, message);
  dedicateThread();
  if (!isWarm) keepNoWorkers();
  let interruption = new AbortController();
  // a message is either the next request or an interruption
  port.on("message", (order: WorkerOrder<Request>) =>
    order.kind === "again" ? serve(order.request) : interruption.abort(),
  );
  const poll = (): void => {
    if (receiveMessageOnPort(port) !== undefined) interruption.abort();
  };
  watchLeftovers((leftover, exists) => {
    // either process may be killed, and the other one cleans up
    const message: LeftoverMessage = { kind: "leftover", leftover, exists };
    port.postMessage(message);
    send(message);
  });
  const serve = (next: Request): void => {
    interruption = new AbortController();
    switchTo(new Account(null));
    work(next, { emit: (event) => send({ kind: "event", event }), signal: interruption.signal, poll })
      .then((result) => {
        saveCode(); // the parent kills this process as soon as it has the result
        send({ kind: "done", result, residentMegabytes: residentMegabytes() });
      })
      .catch((error: unknown) => send(endingOf(error instanceof Error ? error : new Error(String(error)))));
  };
  serve(request);
}

/** Returns the resident memory of this process. Reading it needs a free file descriptor; without one it is Infinity. */
function residentMegabytes(): number {
  try {
    return process.memoryUsage.rss() / 2 ** 20;
  } catch {
    return Infinity;
  }
}

/** Classifies an exception: running out of memory or stack is a limit, and anything else is a crash. */
function endingOf(error: Error): Ending<never> | Crash {
  if (isOutOfMemory(error)) return { kind: "cut", reason: "memory" };
  if (isStackOverflow(error)) return { kind: "cut", reason: "incomplete" };
  const span = error instanceof InternalError ? error.span : undefined;
  return { kind: "crash", message: error.message, stack: error.stack ?? "", span };
}
