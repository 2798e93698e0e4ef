import { nextTurn } from "../runtime/next-turn.ts";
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

/** How long a thread works before it looks at messages, in milliseconds. */
const slice = 40;

/** The limits of a search through states. `bytes` is told what its largest parts take. All methods throw
 *  LimitReached. */
export class Limits {
  readonly #end: number;
  readonly #memoryBytes: number;
  readonly #signal: AbortSignal;
  readonly #poll: () => void;
  #pause = performance.now() + slice;

  /** The time begins now. */
  constructor({ timeoutSeconds, memoryBytes, signal, poll }: LimitOptions) {
    this.#end = timeoutSeconds === null ? Infinity : performance.now() + timeoutSeconds * 1000;
    this.#memoryBytes = memoryBytes ?? Infinity;
    this.#signal = signal;
    this.#poll = poll ?? (() => {});
  }

  /** Whether messages have waited for long enough, so that it is time to call `pause` or `look`. */
  get due(): boolean {
    return performance.now() >= this.#pause;
  }

  /** Lets messages in, such as an interruption. */
  async pause(bytes: number): Promise<void> {
    await nextTurn();
    this.#pause = performance.now() + slice;
    this.check(bytes);
  }

  /** The same where nothing can wait. */
  look(bytes: number): void {
    this.#pause = performance.now() + slice;
    this.#poll();
    this.check(bytes);
  }

  check(bytes: number): void {
    if (this.#signal.aborted) throw new LimitReached("interrupted");
    if (performance.now() >= this.#end) throw new LimitReached("timeout");
    if (!this.allows(bytes)) throw new LimitReached("memory");
  }

  /** Whether so much memory may be used. */
  allows(bytes: number): boolean {
    return bytes <= this.#memoryBytes;
  }
}
