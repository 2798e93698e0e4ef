import { checkpoint } from "../../../runtime/index.ts";
import type { Run } from "../../task/run.ts";

/** A line takes microseconds to milliseconds, so this keeps Ctrl-C prompt. */
const linesPerCheckpoint = 20;

/** The most lines that any pass over the logs has accepted. A later pass starts again, and a limit may end it sooner. */
export class LogProgress {
  readonly #run: Run;
  #lines = 0;
  #reported = 0;
  #pauses = 0;

  constructor(run: Run) {
    this.#run = run;
  }

  get lines(): number {
    return this.#lines;
  }

  /** Takes the lines that this pass has accepted, and returns whether to stop. Between checkpoints it makes no promise. */
  pause(lines: number): false | Promise<boolean> {
    this.#lines = Math.max(this.#lines, lines);
    const isDue = ++this.#pauses % linesPerCheckpoint === 0 || this.#run.budget.deadline.expired();
    return isDue && this.#checkpoint();
  }

  /** Reports the number of lines between two checkpoints, if it has grown. */
  update(): void {
    if (this.#reported < this.#lines) this.#report(false);
  }

  #report(done: boolean): void {
    this.#reported = this.#lines;
    this.#run.reporter.step({ depth: this.#lines, done, unit: "line", seconds: this.#run.elapsed(), terms: 0 });
  }

  async #checkpoint(): Promise<boolean> {
    await checkpoint(this.#run.budget.signal);
    this.#report(true);
    return limitOf(this.#run) !== null;
  }
}

/** Returns why the run has to stop; null if it may go on. */
export function limitOf(run: Run): string | null {
  if (run.budget.signal.aborted) return "interrupted";
  return run.budget.deadline.expired() ? "the time limit was reached" : null;
}
