import type { Lockstep } from "../../runtime/lockstep.ts";
import type { BitLiteral, Cube } from "../../transforms/finite-domains/cube.ts";

/** Cubes that a search has excluded from the frames up to a level. */
export interface LogEntry {
  readonly level: number;
  readonly cubes: readonly Cube[];
  /** Whether these are all images of the first cube under the symmetries. */
  readonly isOrbit: boolean;
}

/** Words for the entries of one thread; the system gives those that are written. */
const capacity = 2 ** 22;

/** Words of an entry before its cubes: its size, which is written last, and its epoch, level, and kind. */
const head = 4;

type Clock = Pick<Lockstep, "thread" | "threads" | "now" | "horizon">;

/** The clauses that several searches for one proof have learned, in shared memory, as one of them sees it. Each thread
 *  appends to a segment of its own, and shares nothing more once that is full.
 *
 *  NOTE(frames): a search proves a clause of level k with its own frame k - 1, so another one may add it only to frames
 *  that imply that one. An entry relies on earlier entries of its thread and on entries of earlier epochs, and all add
 *  every entry in that order. So the frames of each search remain inductive relative to one another (Chaki and Karimi,
 *  VMCAI'16). */
export class ClauseLog {
  readonly memory: SharedArrayBuffer;
  readonly #clock: Clock;
  /** `next`: where this thread reads, or in its own segment writes. */
  readonly #segments: readonly { readonly words: Int32Array; next: number }[];

  constructor(clock: Clock, memory: SharedArrayBuffer = new SharedArrayBuffer(4 * capacity * clock.threads)) {
    this.memory = memory;
    this.#clock = clock;
    const bytes = memory.byteLength / clock.threads;
    this.#segments = Array.from({ length: clock.threads }, (_, i) => ({
      words: new Int32Array(memory, i * bytes, bytes / 4),
      next: 0,
    }));
  }

  write({ level, cubes, isOrbit }: LogEntry): void {
    const segment = this.#segments[this.#clock.thread];
    const { words, next: start } = segment;
    const size = head + cubes.reduce((sum, cube) => sum + 1 + cube.length, 0);
    segment.next += size;
    if (segment.next > words.length) return;
    words.set([this.#clock.now(), level, isOrbit ? 1 : 0], start + 1);
    let at = start + head;
    for (const cube of cubes) {
      words[at] = cube.length;
      words.set(cube, at + 1);
      at += 1 + cube.length;
    }
    Atomics.store(words, start, size);
  }

  /** Returns the new entries of other threads before the horizon, ordered by epoch and then by thread. */
  read(): readonly LogEntry[] {
    const found: { readonly epoch: number; readonly entry: LogEntry }[] = [];
    for (const [thread, segment] of this.#segments.entries()) {
      while (thread !== this.#clock.thread && segment.next < segment.words.length) {
        const { words, next: start } = segment;
        const size = Atomics.load(words, start);
        const [epoch, level, kind] = words.subarray(start + 1, start + head);
        if (size === 0 || epoch >= this.#clock.horizon) break;
        segment.next += size;
        const cubes: Cube[] = [];
        for (let at = start + head; at < segment.next; at += 1 + words[at])
          cubes.push(Array.from(words.subarray(at + 1, at + 1 + words[at])) as BitLiteral[]); // as they were written
        found.push({ epoch, entry: { level, cubes, isOrbit: kind === 1 } });
      }
    }
    return found.sort((a, b) => a.epoch - b.epoch).map(({ entry }) => entry);
  }
}
