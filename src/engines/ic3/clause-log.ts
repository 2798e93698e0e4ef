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

/** The number of words in an entry's header: its size, epoch, level and `isOrbit` flag. Each cube follows as its length
 *  and its literals. The size is written last, so a size of 0 means that the entry is not complete. */
const headerWords = 4;

/** An epoch is a unit of counted work. A thread reads only the entries from before its horizon, an epoch that all other
 *  threads have passed, so the search does not depend on timing. */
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

  constructor(
    clock: Clock,
    memory: SharedArrayBuffer = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT * capacity * clock.threads),
  ) {
    this.memory = memory;
    this.#clock = clock;
    const bytes = memory.byteLength / clock.threads;
    this.#segments = Array.from({ length: clock.threads }, (_, i) => ({
      words: new Int32Array(memory, i * bytes, bytes / Int32Array.BYTES_PER_ELEMENT),
      next: 0,
    }));
  }

  /** Appends an entry to this thread's segment. It is dropped if the segment is full. */
  write({ level, cubes, isOrbit }: LogEntry): void {
    const segment = this.#segments[this.#clock.thread];
    const { words, next: start } = segment;
    const size = headerWords + cubes.reduce((sum, cube) => sum + 1 + cube.length, 0);
    segment.next += size;
    if (segment.next > words.length) return;
    words.set([this.#clock.now(), level, isOrbit ? 1 : 0], start + 1);
    let at = start + headerWords;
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
        const [epoch, level, orbitFlag] = words.subarray(start + 1, start + headerWords);
        if (size === 0 || epoch >= this.#clock.horizon) break;
        segment.next += size;
        const cubes = cubesIn(words.subarray(start + headerWords, segment.next));
        found.push({ epoch, entry: { level, cubes, isOrbit: orbitFlag === 1 } });
      }
    }
    return found.sort((a, b) => a.epoch - b.epoch).map(({ entry }) => entry);
  }
}

/** Decodes the body of an entry. */
function cubesIn(body: Int32Array): readonly Cube[] {
  const cubes: Cube[] = [];
  for (let at = 0; at < body.length; at += 1 + body[at])
    cubes.push(Array.from(body.subarray(at + 1, at + 1 + body[at])) as BitLiteral[]); // as they were written
  return cubes;
}
