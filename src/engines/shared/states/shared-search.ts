import { sharedBuffer } from "./shared-buffer.ts";

/** Words of the shared control memory. */
const word = {
  claimed: 0,
  stop: 1,
  wanted: 2,
  roundOver: 3,
  parked: 4,
  epoch: 5,
  active: 6,
  abandoned: 7,
} as const;

/** Greater than the index of any batch. */
const noBatch = 2 ** 30;

/** The counts of one thread. They are far enough from those of the next not to share a cache line. */
const tally = { generated: 0, distinct: 1, expanded: 2 } as const;
const stride = 16;

/** Milliseconds that the coordinator blocks for a helper to park. */
const maxBlock = 20;

/** The memory that the threads of a search share besides the set of fingerprints. */
export interface SharedMemory {
  readonly control: SharedArrayBuffer;
  readonly tallies: SharedArrayBuffer;
}

/** Counts and signals of a search, seen by all its threads. The coordinator is thread 0; the others are helpers. */
export class SharedSearch {
  readonly memory: SharedMemory;
  readonly threads: number;
  readonly #control: Int32Array;
  /** For each thread the states it has generated, found and expanded; each thread writes its own. */
  readonly #tallies: Float64Array;

  constructor(
    threads: number,
    memory: SharedMemory = { control: sharedBuffer(40), tallies: sharedBuffer(8 * stride * threads) },
  ) {
    this.memory = memory;
    this.threads = threads;
    this.#control = new Int32Array(memory.control);
    this.#tallies = new Float64Array(memory.tallies);
  }

  countDistinct(thread = 0): void {
    this.#tallies[stride * thread + tally.distinct]++;
  }

  get distinct(): number {
    return this.#total(tally.distinct);
  }

  countGenerated(thread: number): void {
    this.#tallies[stride * thread + tally.generated]++;
  }

  get generated(): number {
    return this.#total(tally.generated);
  }

  countExpanded(thread: number): void {
    this.#tallies[stride * thread + tally.expanded]++;
  }

  get expanded(): number {
    return this.#total(tally.expanded);
  }

  /** Sets the totals, such as those of a checkpoint. No other thread may be counting. */
  restore(generated: number, distinct: number, expanded: number): void {
    this.#tallies.fill(0);
    this.#tallies.set([generated, distinct, expanded]);
  }

  /** Takes `count` batches of the round; returns the index of the first that nobody had taken. */
  claim(count = 1): number {
    return Atomics.add(this.#control, word.claimed, count);
  }

  /** Lets each thread finish its batch, and take no other in this round. Returns the first that nobody has taken. */
  endClaims(): number {
    return Atomics.exchange(this.#control, word.claimed, noBatch);
  }

  /** The first batch of the round that a thread has abandoned; see NOTE(speculation). Greater than all if there is none. */
  get firstAbandoned(): number {
    return Atomics.load(this.#control, word.abandoned);
  }

  abandon(batch: number): void {
    this.endClaims();
    for (let first = this.firstAbandoned; batch < first; first = this.firstAbandoned)
      Atomics.compareExchange(this.#control, word.abandoned, first, batch);
  }

  /** Begins a round of a level with this many helpers. */
  beginLevel(helpers: number): void {
    Atomics.store(this.#control, word.roundOver, Number(this.stopped));
    Atomics.store(this.#control, word.claimed, 0);
    Atomics.store(this.#control, word.abandoned, noBatch);
    Atomics.store(this.#control, word.active, helpers);
  }

  /** A helper has no more to do in this level. */
  leaveLevel(): void {
    Atomics.sub(this.#control, word.active, 1);
    Atomics.notify(this.#control, word.parked);
  }

  stop(): void {
    Atomics.store(this.#control, word.stop, 1);
    this.endRound();
  }

  /** Lets each thread finish its state, and take no other in this round. */
  endRound(): void {
    Atomics.store(this.#control, word.roundOver, 1);
  }

  get isRoundOver(): boolean {
    return Atomics.load(this.#control, word.roundOver) !== 0;
  }

  get stopped(): boolean {
    return Atomics.load(this.#control, word.stop) !== 0;
  }

  /** Whether the set of fingerprints is full, so that helpers have to wait. */
  get roomWanted(): boolean {
    return Atomics.load(this.#control, word.wanted) !== 0;
  }

  wantRoom(): void {
    Atomics.store(this.#control, word.wanted, 1);
  }

  /** Lets a helper wait until the coordinator has made room (or has stopped the search). */
  park(): void {
    const control = this.#control;
    const epoch = Atomics.load(control, word.epoch);
    if (!this.roomWanted) return;
    Atomics.add(control, word.parked, 1);
    Atomics.notify(control, word.parked);
    while (Atomics.load(control, word.epoch) === epoch) Atomics.wait(control, word.epoch, epoch, 100);
  }

  /** For the coordinator: runs `work` while no helper touches the set of fingerprints, and releases the helpers. Returns
   *  false if they have not all parked yet. `waits`: false if one may be dead; `work` must then leave the set alone. */
  alone(work: () => void, waits = true): boolean {
    const control = this.#control;
    this.wantRoom();
    while (waits) {
      const parked = Atomics.load(control, word.parked);
      if (parked >= Atomics.load(control, word.active)) break;
      if (Atomics.wait(control, word.parked, parked, maxBlock) === "timed-out") return false;
    }
    try {
      work();
      return true;
    } finally {
      Atomics.store(control, word.parked, 0);
      Atomics.store(control, word.wanted, 0);
      Atomics.add(control, word.epoch, 1);
      Atomics.notify(control, word.epoch);
    }
  }

  #total(offset: number): number {
    let sum = 0;
    for (let at = offset; at < this.#tallies.length; at += stride) sum += this.#tallies[at];
    return sum;
  }
}
