import { checkpoint, type Deadline, deadlineIn, every } from "../../runtime/index.ts";
import type { Verdict } from "./verdict.ts";

/** What ends a search before it is done. */
export type Limit = "timeout" | "memory" | "interrupted";

/** Thrown where a limit is reached. */
export class LimitReached extends Error {
  readonly limit: Limit;
  constructor(limit: Limit) {
    super(limit);
    this.limit = limit;
  }

  /** What is known then: nothing is wrong up to `depth` steps. */
  verdict(depth: number): Extract<Verdict, { kind: "unknown" }> {
    return {
      kind: "unknown",
      depth,
      reason: this.limit,
      detail: this.limit === "memory" ? "the memory for states" : "",
    };
  }
}

export interface LimitOptions {
  readonly timeoutSeconds: number | null;
  /** Null or absent: no limit. */
  readonly memoryBytes?: number | null;
  readonly signal: AbortSignal;
  /** Lets in what may abort the signal, without waiting. */
  readonly poll?: () => void;
}

/** The limits of a search through states. `bytes` is told what its largest parts take. All methods throw
 *  LimitReached. */
export class Limits {
  readonly #deadline: Deadline;
  readonly #memoryBytes: number;
  readonly #signal: AbortSignal;
  readonly #poll: () => void;
  readonly #isLookDue = every();
  readonly #isPauseDue = every();

  /** The time begins now. */
  constructor({ timeoutSeconds, memoryBytes, signal, poll }: LimitOptions) {
    this.#deadline = deadlineIn(timeoutSeconds);
    this.#memoryBytes = memoryBytes ?? Infinity;
    this.#signal = signal;
    this.#poll = poll ?? (() => {});
  }

  /** Whether messages have waited for long enough, so that it is time to call `pause`. */
  get due(): boolean {
    return this.#isPauseDue();
  }

  /** Lets messages in, such as an interruption. */
  async pause(bytes: number): Promise<void> {
    await checkpoint(this.#signal);
    this.check(bytes);
  }

  /** The same where nothing can wait; it does nothing until it is due. */
  look(bytes: number): void {
    if (!this.#isLookDue()) return;
    this.#poll();
    this.check(bytes);
  }

  check(bytes: number): void {
    if (this.#signal.aborted) throw new LimitReached("interrupted");
    if (this.#deadline.expired()) throw new LimitReached("timeout");
    if (!this.allows(bytes)) throw new LimitReached("memory");
  }

  /** Whether so much memory may be used. */
  allows(bytes: number): boolean {
    return bytes <= this.#memoryBytes;
  }
}
