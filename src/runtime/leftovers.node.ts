import { rmSync } from "node:fs";
import { killTree } from "../base/platform.node.ts";
import type { Leftover } from "../base/leftover.ts";
import type { LeftoverMessage } from "./supervised-messages.ts";

/** Tracks the external processes and temporary directories of a worker. A killed worker cannot clean up, so its owner
 *  does that with this record. */
export class Leftovers {
  readonly #existing = new Map<string, Leftover>();

  get isEmpty(): boolean {
    return this.#existing.size === 0;
  }

  /** Records that the worker has created or released a resource. */
  note({ leftover, exists }: LeftoverMessage): void {
    const key = JSON.stringify(leftover);
    if (exists) this.#existing.set(key, leftover);
    else this.#existing.delete(key);
  }

  /** Kills the processes and removes the directories. */
  remove(): void {
    for (const leftover of this.#existing.values()) {
      try {
        if (leftover.kind === "processes") killTree(leftover.group);
        else rmSync(leftover.path, { recursive: true, force: true, maxRetries: 3 });
      } catch {
        // the process has already exited
      }
    }
    this.#existing.clear();
  }
}
