import fs from "node:fs";
import { thisSystem } from "../../../base/platform.node.ts";
import { interrupts } from "../../../runtime/index.ts";
import { injectedError, systemCode, withDiskErrors } from "./file-access.node.ts";

/** The pauses before the last attempts, in milliseconds. */
const pauses = [0, 10, 40, 160];

/** The files that wait for their deletion. A backup or a virus scanner may hold one open for a while, which must not end
 *  a search that no longer needs it. */
export class Deletions {
  /** For each path: what follows its deletion, and a path that must be deleted before it. */
  readonly #waiting = new Map<string, { readonly onDeleted: () => void; readonly after: string | undefined }>();
  #lastError: unknown;

  /** Deletes a file, now or later. It also tries again the one that has waited longest. */
  add(path: string, onDeleted: () => void, after?: string): void {
    const [oldest] = this.#waiting.keys();
    this.#waiting.set(path, { onDeleted, after });
    this.#attempt(path);
    if (oldest !== undefined) this.#attempt(oldest);
  }

  has(path: string): boolean {
    return this.#waiting.has(path);
  }

  /** Keeps a file that has been written again. */
  cancel(path: string): void {
    this.#waiting.delete(path);
  }

  /** Tries each file again. */
  retry(): void {
    for (const path of [...this.#waiting.keys()]) this.#attempt(path);
  }

  /** Makes the last attempts. Throws `DiskFailure` if a file remains. */
  finish(): void {
    for (const pause of pauses) {
      if (this.#waiting.size > 0) thisSystem.sleep(pause);
      this.retry();
    }
    for (const path of this.#waiting.keys())
      withDiskErrors(path, () => {
        throw this.#lastError;
      });
  }

  #attempt(path: string): void {
    const entry = this.#waiting.get(path);
    if (entry === undefined) return;
    this.#waiting.delete(path);
    if ((entry.after === undefined || !this.#waiting.has(entry.after)) && this.#deletes(path)) entry.onDeleted();
    else this.#waiting.set(path, entry);
  }

  #deletes(path: string): boolean {
    try {
      if (interrupts("deletion")) throw injectedError("EBUSY");
      fs.rmSync(path, { force: true });
      return true;
    } catch (error) {
      if (systemCode(error) === null) throw error;
      this.#lastError = error;
      return false;
    }
  }
}
