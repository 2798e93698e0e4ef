import type { ChildProcess } from "node:child_process";
import { Socket } from "node:net";
import { IdlePool } from "./idle-pool.ts";
import { tuning } from "./tuning.ts";

/** A supervised process. */
export interface Child {
  readonly child: ChildProcess;
  /** The file descriptor on which it streams its results. */
  readonly pipe: number;
}

/** Holds idle children of `supervise` for the next run, which then finds its code loaded and optimized. They do not
 *  keep this process alive, and are killed after `tuning.supervisor.warm.idleSeconds`. */
export class WarmChild {
  readonly #pool: IdlePool<Child>;

  constructor(capacity = 1) {
    this.#pool = new IdlePool(capacity, tuning.supervisor.warm.idleSeconds, ({ child }) => child.kill("SIGKILL"));
  }

  /** Adds an idle child. `key` stands for the settings with which it was started. */
  keep(child: Child, key: string): void {
    for (const handle of handlesOf(child)) handle.unref();
    this.#pool.keep(child, key);
  }

  /** Hands over an idle child that is alive and has this key, or returns null. */
  take(key: string): Child | null {
    const idle = this.#pool.take(key);
    if (idle === undefined || !idle.child.connected) return null;
    for (const handle of handlesOf(idle)) handle.ref();
    return idle;
  }

  /** Kills the idle children. */
  end(): void {
    this.#pool.clear();
  }
}

/** Returns everything of a child that keeps this process's event loop alive: the process, IPC channel and pipes. */
function handlesOf({ child }: Child): readonly { ref(): void; unref(): void }[] {
  const pipes = child.stdio.filter((stream) => stream instanceof Socket);
  return [child, ...(child.channel ? [child.channel] : []), ...pipes];
}
