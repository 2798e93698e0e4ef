import type { Lockstep } from "../../runtime/lockstep.ts";
import type { BitLiteral, Cube } from "../../transforms/finite-domains/cube.ts";

/** Cubes that a search has excluded from the frames up to a level. */
export interface LogEntry {
  readonly level: number;
  readonly cubes: readonly Cube[];
  /** Whether these are all images of the first cube under the symmetries. */
  readonly isOrbit: boolean;
}

/** The words reserved for the entries of one thread. The operating system commits only the pages that are written. */
const capacity = 2 ** 22;

/** The words in an entry's header: its size, which is written last, and its epoch, level and kind. */
const head = 4;

type Clock = Pick<Lockstep, "thread" | "threads" | "now" | "horizon">;

/**
 * One thread's view of the clauses that parallel IC3 searches share, in shared memory. Each thread appends to its own
 * segment, and stops sharing once that is full.
 *
 * NOTE(frames): a search proves a clause of level k relative to its own frame k - 1, so another search may add the
 * clause only to frames that imply that one. An entry relies on earlier entries of its thread and on entries of earlier
 * epochs, and every search adds all entries in that order. So the frames of each search remain inductive relative to
 * one another (Chaki and Karimi, VMCAI'16).
 */
export class ClauseLog {
  readonly memory: SharedArrayBuffer;
  readonly #clock: Clock;
  /** `next` is this thread's read position, or in its own segment the write position. */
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
