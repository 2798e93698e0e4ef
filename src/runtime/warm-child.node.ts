import type { ChildProcess } from "node:child_process";
import { Socket } from "node:net";
import { tuning } from "./tuning.ts";

/** A supervised process. */
export interface Child {
  readonly child: ChildProcess;
  /** The file descriptor on which it streams its results. */
  readonly pipe: number;
}

/** Holds one idle child of `supervise` for the next run, which then finds its code loaded and optimized. The child
 *  does not keep this process alive, and is killed after `tuning.supervisor.warm.idleSeconds`. */
export class WarmChild {
  #idle: { readonly child: Child; readonly key: string; readonly timer: NodeJS.Timeout } | null = null;

  /** Replaces the idle child. `key` stands for the settings with which it was started. */
  keep(child: Child, key: string): void {
    this.end();
    const timer = setTimeout(() => this.end(), tuning.supervisor.warm.idleSeconds * 1000).unref();
    for (const handle of handlesOf(child)) handle.unref();
    this.#idle = { child, key, timer };
  }

  /** Hands over the idle child if it is alive and has this key. Otherwise kills it and returns null. */
  take(key: string): Child | null {
    const idle = this.#idle;
    if (idle?.key !== key || !idle.child.child.connected) {
      this.end();
      return null;
    }
    this.#idle = null;
    clearTimeout(idle.timer);
    for (const handle of handlesOf(idle.child)) handle.ref();
    return idle.child;
  }

  /** Kills the idle child. */
  end(): void {
    clearTimeout(this.#idle?.timer);
    this.#idle?.child.child.kill("SIGKILL");
    this.#idle = null;
  }
}

/** Returns everything of a child that keeps this process's event loop alive: the process, IPC channel and pipes. */
function handlesOf({ child }: Child): readonly { ref(): void; unref(): void }[] {
  const pipes = child.stdio.filter((stream) => stream instanceof Socket);
  return [child, ...(child.channel ? [child.channel] : []), ...pipes];
}
