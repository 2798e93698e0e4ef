// The protocol between the scheduler and a task in a worker, shared by Node and browsers. The worker's side is
// `reportTask`, and the scheduler's side is `WorkerInbox`. Amounts of work are work seconds (`work.ts`).
import { type Leftover, noteLeftover, watchLeftovers } from "../base/leftover.ts";
import { absurd } from "../base/invariant.ts";
import { every, workwatch } from "./budget.ts";
import type { Listener } from "./executor.ts";
import { observeWork } from "./work.ts";

/** From the worker of a task to its scheduler. */
export type WorkerMessage<Event> =
  | { readonly kind: "event"; readonly event: Event; readonly at: number }
  | { readonly kind: "worked"; readonly seconds: number }
  | { readonly kind: "leftover"; readonly leftover: Leftover; readonly exists: boolean }
  | { readonly kind: "ended" };

/** A task to run in a worker. */
export interface WorkerTask<Event> {
  /** The name of the worker's bundle, which calls `serveTask`. */
  readonly entry: string;
  /** Plain data for it. */
  readonly data: unknown;
  readonly megabytes: number;
  /** Returns the last event of a worker that has died. */
  readonly onDeath: (cause: "memory" | "bug", message: string) => Event;
}

/** The code of such a task. It reports failures as events, and never rejects. `signal` asks it to end, so that its
 *  worker can be reused. */
export type WorkerBody<Data, Event> = (data: Data, emit: (event: Event) => void, signal?: AbortSignal) => Promise<void>;

/** Runs a task in its worker; the caller reports its end. `wait` is called after each slice of work, and may block. */
export async function reportTask<Event>(
  run: (emit: (event: Event) => void) => Promise<void>,
  send: (message: WorkerMessage<Event>) => void,
  wait: () => void,
): Promise<void> {
  const worked = workwatch();
  const isDue = every();
  const stopReporting = observeWork(() => {
    if (!isDue()) return;
    send({ kind: "worked", seconds: worked() });
    wait();
  });
  watchLeftovers((leftover, exists) => send({ kind: "leftover", leftover, exists }));
  await run((event) => send({ kind: "event", event, at: worked() }));
  stopReporting();
}

/** The scheduler's side of a worker. Nothing reaches the listener after the task has ended, or `close` was called. */
export class WorkerInbox<Event> {
  readonly #task: WorkerTask<Event>;
  #listener: Listener<Event> | null;
  /** The last reported work, at which the event of a death is placed. */
  #worked = 0;

  constructor(task: WorkerTask<Event>, listener: Listener<Event>) {
    this.#task = task;
    this.#listener = listener;
  }

  get isClosed(): boolean {
    return this.#listener === null;
  }

  close(): void {
    this.#listener = null;
  }

  receive(message: WorkerMessage<Event>): void {
    const listener = this.#listener;
    switch (message.kind) {
      case "event":
        this.#worked = message.at;
        return listener?.emit(message.event, message.at);
      case "worked":
        this.#worked = message.seconds;
        return listener?.worked(message.seconds);
      case "leftover":
        return noteLeftover(message.leftover, message.exists);
      case "ended":
        this.close();
        return listener?.ended();
      default:
        return absurd(message);
    }
  }

  /** Ends the task with the event that stands for the death of its worker. */
  died(cause: "memory" | "bug", message: string): void {
    this.#listener?.emit(this.#task.onDeath(cause, message), this.#worked);
    this.receive({ kind: "ended" });
  }
}
