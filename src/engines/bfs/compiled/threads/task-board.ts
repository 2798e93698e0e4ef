// The tasks of one phase, in shared memory. Each phase has a board of its own, so a late thread finds nothing to claim.
import { markPhase } from "../../../../runtime/mark-phase.ts";
import { sharedBuffer } from "../../../shared/states/shared-buffer.ts";

const nextWord = 0;
/** A 64-bit number, in the two words after a gap. */
const ticksByte = 8;
const firstTask = 4;

/** The word of a task is one of these, or else the number of the thread that has claimed it, from 1 on. */
export const open = 0;
export const done = -1;

export class TaskBoard {
  readonly words: Int32Array;
  readonly count: number;
  readonly #ticks: BigInt64Array;

  constructor(words: Int32Array) {
    this.words = words;
    this.count = words.length - firstTask;
    this.#ticks = new BigInt64Array(words.buffer, ticksByte, 1);
  }

  static of(tasks: number): TaskBoard {
    return new TaskBoard(new Int32Array(sharedBuffer(4 * (firstTask + tasks))));
  }

  /** The counted work of the finished tasks. */
  get ticks(): number {
    return Number(Atomics.load(this.#ticks, 0));
  }

  get isOver(): boolean {
    return this.words.subarray(firstTask).every((holder) => holder === done);
  }

  holderOf(task: number): number {
    return Atomics.load(this.words, firstTask + task);
  }

  /** Returns whether the task had the holder `from`, and now has `to`. */
  pass(task: number, from: number, to: number): boolean {
    return Atomics.compareExchange(this.words, firstTask + task, from, to) === from;
  }

  /** Claims the next open task for a thread, and returns it; -1 if there is none. */
  claim(thread: number): number {
    while (Atomics.load(this.words, nextWord) < this.count) {
      const task = Atomics.add(this.words, nextWord, 1);
      if (task < this.count && this.pass(task, open, thread)) return task;
    }
    return -1;
  }

  /** Runs a claimed task, which returns its ticks. If it throws, the task keeps its holder. */
  run(task: number, work: (task: number) => number): void {
    markPhase?.("batch", task);
    Atomics.add(this.#ticks, 0, BigInt(Math.round(work(task))));
    markPhase?.("reply");
    Atomics.store(this.words, firstTask + task, done);
    Atomics.notify(this.words, firstTask + task);
  }

  /** Blocks while the task has this holder; returns whether it now has another. */
  wait(task: number, holder: number, milliseconds: number): boolean {
    if (this.holderOf(task) === holder) Atomics.wait(this.words, firstTask + task, holder, milliseconds);
    return this.holderOf(task) !== holder;
  }
}
