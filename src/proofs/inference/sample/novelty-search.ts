import { spend, ticks } from "../../../runtime/index.ts";
import { hashOfCell, newCells } from "./changes.ts";
import { type Sample, type State, successorsOf } from "./sample.ts";

/** The number of bits in the table of pairs. */
const tableBits = 26;
/** The search prefers the latest so many states. */
const window = 200;
/** It takes so many random steps from a state that has no novel successor. */
const maxIdleSteps = 5;

/**
 * Keeps and expands a state if two of its cells have not been seen together, as in width-based planning (Lipovetzky and
 * Geffner, ECAI'12). Most lemmas are about two cells, so this finds the refuter of a false one among few states.
 */
export class NoveltySearch {
  readonly #sample: Sample;
  readonly #pairs = new Int32Array(2 ** (tableBits - 5));
  readonly #open: State[] = [];

  constructor(sample: Sample) {
    this.#sample = sample;
  }

  get isExhausted(): boolean {
    return this.#open.length === 0;
  }

  /** Queues the state if it is novel. Precondition: its parent has been offered, or is null. */
  offer(state: State): boolean {
    const added = newCells(state, state.parent).map(hashOfCell);
    const cells = newCells(state, null).map(hashOfCell);
    spend(added.length * cells.length * ticks.lemmaBinding);
    let isNovel = false;
    for (const a of added) {
      for (const b of cells) {
        const bit =
          (Math.imul(Math.min(a, b), 0x9e3779b1) + Math.imul(Math.max(a, b), 0x85ebca6b)) >>> (32 - tableBits);
        isNovel ||= (this.#pairs[bit >>> 5] & (1 << bit)) === 0;
        this.#pairs[bit >>> 5] |= 1 << bit;
      }
    }
    if (isNovel) this.#open.push(state);
    return isNovel;
  }

  /** Expands one queued state, and adds its novel successors to the sample. */
  advance(): void {
    const { random } = this.#sample;
    const open = this.#open;
    const index = open.length - 1 - random.below(random.below(4) === 0 ? open.length : Math.min(open.length, window));
    let state: State | undefined = open[index];
    open[index] = open[open.length - 1];
    open.pop();
    for (let steps = 0; state !== undefined && steps < maxIdleSteps; steps++) {
      const successors: readonly State[] = successorsOf(state).filter((next) => !this.#sample.has(next));
      const novel = successors.filter((next) => this.offer(next));
      for (const next of novel) this.#sample.add(next);
      state = novel.length > 0 ? undefined : successors[random.below(successors.length)];
    }
  }
}
