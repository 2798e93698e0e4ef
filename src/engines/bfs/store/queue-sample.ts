import { tuning } from "../../../runtime/index.ts";
import { randomFrom } from "../../../semantics/evaluator/runtime/random.ts";
import type { QueueFormat } from "./queue-format.ts";
import type { QueuedBatch } from "./state-batches.ts";

/** Keeps about one in `stride` of a stream of items. When it is full, it drops half of them, and doubles the stride. */
class Reservoir {
  /** Each is a batch of one state. */
  kept: QueuedBatch[] = [];
  stride = 1;
  /** The items to pass before the next is kept. */
  #gap = 0;
  #bytes = 0;
  readonly #share: number;
  readonly #maxBytes: number;
  readonly #random: () => number;

  constructor(share: number, maxBytes: number, random: () => number) {
    this.#share = share;
    this.#maxBytes = share * maxBytes;
    this.#random = random;
  }

  /** Passes so many items; `take` returns the state of one. */
  pass(count: number, take: (index: number) => QueuedBatch): void {
    for (; this.#gap < count; this.#gap += 1 + Math.floor(this.#random() * (2 * this.stride - 1)))
      this.add(take(this.#gap));
    this.#gap -= count;
  }

  add(state: QueuedBatch): void {
    this.kept.push(state);
    this.#bytes += state.bytes.length;
    while (this.kept.length > this.#share * tuning.bfs.audit.maxStates || this.#bytes > this.#maxBytes) {
      const parity = this.#random() < 0.5 ? 0 : 1;
      this.kept = this.kept.filter((_, i) => i % 2 === parity);
      this.#bytes = this.kept.reduce((sum, { bytes }) => sum + bytes.length, 0);
      this.stride = Math.min(2 * this.stride, 2 ** 40);
    }
  }
}

/** The share of the sample that is drawn by level, so that narrow levels are represented too. */
const levelShare = 0.25;

/** A sample of the states that a search queues, in the format of its queue. It is limited in number and in bytes. */
export class QueueSample {
  readonly #format: QueueFormat;
  readonly #random: () => number;
  readonly #byState: Reservoir;
  readonly #byLevel: Reservoir;
  #isNewLevel = true;

  constructor(format: QueueFormat, maxBytes: number, seed: number) {
    this.#format = format;
    this.#random = randomFrom(seed);
    this.#byState = new Reservoir(1 - levelShare, maxBytes, this.#random);
    this.#byLevel = new Reservoir(levelShare, maxBytes, this.#random);
  }

  /** Batches of one state each, in the order of their positions. */
  get states(): readonly QueuedBatch[] {
    const all = new Map([...this.#byState.kept, ...this.#byLevel.kept].map((state) => [state.first, state]));
    return [...all.values()].sort((a, b) => a.first - b.first);
  }

  /** One in about so many states is kept. */
  get stride(): number {
    return this.#byState.stride;
  }

  /** Draws from a batch that has just been queued. */
  offer(batch: QueuedBatch): void {
    const take = (index: number): QueuedBatch => this.#format.single(batch, index);
    this.#byState.pass(batch.count, take);
    if (this.#isNewLevel) this.#byLevel.pass(1, () => take(Math.floor(this.#random() * batch.count)));
    this.#isNewLevel = false;
  }

  beginLevel(): void {
    this.#isNewLevel = true;
  }

  /** Continues the sample of a checkpoint. */
  restore(states: readonly QueuedBatch[], stride: number): void {
    for (const state of states) this.#byState.add(state);
    this.#byState.stride = Math.max(this.#byState.stride, stride);
  }

  /** Returns the states in a random order, so that any prefix is a sample too. */
  shuffled(): readonly QueuedBatch[] {
    const keyed = this.states.map((state) => ({ state, key: this.#random() }));
    return keyed.sort((a, b) => a.key - b.key).map(({ state }) => state);
  }
}
