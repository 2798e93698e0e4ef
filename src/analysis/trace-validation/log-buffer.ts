import { invariant } from "../../base/invariant.ts";
import type { Clock, LogLine } from "../../core/log/index.ts";

/** A line with its parsed clock. */
export interface TimedLine {
  readonly line: LogLine;
  readonly clock: Clock | null;
}

export type LineStream = AsyncIterator<TimedLine, void> | Iterator<TimedLine, void>;

/** A sliding window over a log: lines are read on demand, and kept until they are released. */
export class LogBuffer {
  readonly #stream: LineStream;
  /** The lines in the window, by position. `nextClock` is the first clock at or after a line, once one has been
   *  read. */
  readonly #lines = new Map<number, { readonly timed: TimedLine; nextClock: Clock | null }>();
  /** The window has the positions from `#start` up to, but not including, `#end`. */
  #start = 0;
  #end = 0;

  constructor(stream: LineStream) {
    this.#stream = stream;
  }

  /** Returns the line at a position, counted from 0; null beyond the end. */
  async at(index: number): Promise<TimedLine | null> {
    invariant(index >= this.#start, "a released line is not needed again");
    while (index >= this.#end) if (!(await this.#read())) return null;
    return this.#lines.get(index)?.timed ?? null;
  }

  /** Returns the first clock at or after a position. */
  async clockFrom(index: number): Promise<Clock | null> {
    for (;;) {
      const clock = this.#lines.get(index)?.nextClock ?? null;
      if (clock !== null || !(await this.#read())) return clock;
    }
  }

  releaseBefore(index: number): void {
    while (this.#start < Math.min(index, this.#end)) this.#lines.delete(this.#start++);
  }

  /** Appends the next line to the window; false at the end of the log. */
  async #read(): Promise<boolean> {
    const { done, value: timed } = await this.#stream.next();
    if (done) return false;
    this.#lines.set(this.#end, { timed, nextClock: null });
    // Pass the line's clock back to the lines before it that have none.
    for (let i = this.#end++; timed.clock !== null; i--) {
      const entry = this.#lines.get(i);
      if (entry?.nextClock !== null) break;
      entry.nextClock = timed.clock;
    }
    return true;
  }
}
