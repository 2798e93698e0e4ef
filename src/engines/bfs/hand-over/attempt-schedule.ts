import { interrupts, tuning } from "../../../runtime/index.ts";
import type { InitProgress } from "../../shared/states/initial-states.ts";
import type { BreadthFirstSearch } from "../breadth-first-search.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";
import { Attempt, budgetFor } from "./attempt.ts";

/** Whether the interpreter's work on Init is worth an attempt, and goes mostly into the invariants; see NOTE(wide Init). */
export function isWideInit({ states, visiting, total }: InitProgress): boolean {
  const { delay, share, perState } = tuning.compiled.wideInit;
  return total >= delay && visiting >= share * total && visiting >= perState * states;
}

/** Decides when the interpreter pauses for an attempt to compile, and with which budget. */
export class AttemptSchedule {
  /** The work of the attempts that have failed. It counts against the budget of the next. */
  wasted = 0;
  readonly #settings: BreadthFirstSettings;
  /** The next attempt needs so much work of the interpreter, and more budget than the last one has used. */
  #minDone: number = tuning.compiled.attempt.delay;
  #minBudget = 0;
  /** Whether the set-up of the last one had stalled; see NOTE(set-up). */
  #isStalled = false;

  constructor(settings: BreadthFirstSettings) {
    this.#settings = settings;
  }

  isDue(interpreter: BreadthFirstSearch): boolean {
    if (interrupts("attempt")) return true;
    if (this.#doneAtNextPause(interpreter) < this.#minDone) return false;
    const { seconds, secondsPerState } = interpreter.expansion;
    // the compiled search enumerates Init again
    const initial = Math.max(0, seconds - secondsPerState * interpreter.expanded);
    const needed = Math.max(this.#minBudget, tuning.compiled.attempt.minBudget + initial);
    return this.#budgetBeside(interpreter, this.#isStalled) >= needed;
  }

  /** `init` is the progress of an interpreter that has paused within Init. */
  begin(interpreter: BreadthFirstSearch, init: InitProgress | null): Attempt {
    const [{ seconds: done, secondsPerState }, settings] = [interpreter.expansion, this.#settings];
    const { growth, firstBudgets, minBudget } = tuning.compiled.attempt;
    this.#minDone = growth * done;
    const budget = init === null ? this.#budgetBeside(interpreter, false) : budgetFor(done, Infinity, settings, false);
    return new Attempt(
      this.wasted === 0 ? Math.max(budget, firstBudgets * minBudget) : budget,
      { done, perState: init === null ? secondsPerState : init.visiting / init.states },
      settings,
    );
  }

  /** Records an attempt that has failed after so much work. */
  end(seconds: number, isStalled: boolean): void {
    this.wasted += seconds;
    this.#minBudget = seconds;
    this.#isStalled = isStalled;
  }

  #budgetBeside(interpreter: BreadthFirstSearch, isStalled: boolean): number {
    const { seconds, secondsPerState } = interpreter.expansion;
    const done = this.#doneAtNextPause(interpreter);
    const left = Math.max(0, seconds + interpreter.statesLeft * secondsPerState - done);
    return budgetFor(done, left, this.#settings, isStalled) - this.wasted;
  }

  /** In a portfolio, a level that threads share has no pause, so its work counts as done. */
  #doneAtNextPause({ expansion, store }: BreadthFirstSearch): number {
    const hasNoPause = this.#settings.grant !== undefined && expansion.usesFlatRate === true;
    return expansion.seconds + (hasNoPause ? store.current.size * expansion.secondsPerState : 0);
  }
}
