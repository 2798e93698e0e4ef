import { interrupts, tuning, workwatch } from "../../../runtime/index.ts";
import type { BreadthFirstSearch } from "../breadth-first-search.ts";
import type { CompiledExpansion } from "../compiled/compiled-expansion.ts";
import { Exhausted, OverBudget } from "../compiled/failures.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";

/** A compiled search, with its expansion. */
export interface Compiled {
  readonly search: BreadthFirstSearch;
  readonly expansion: CompiledExpansion;
}

/** The work of the interpreter when it pauses for an attempt, in seconds. */
export interface InterpreterWork {
  readonly done: number;
  /** For expanding a state; within Init, for checking one. */
  readonly perState: number;
}

/** Returns the interpreter's work that a budget is a multiple of. */
const credited = (done: number): number =>
  Math.max(done, tuning.compiled.attempt.minDelays * tuning.compiled.attempt.delay);

/** Returns the work that compiling may take, beside an interpreter that has done so much and has so much left. */
export function budgetFor(done: number, left: number, { budget }: BreadthFirstSettings, isStalled: boolean): number {
  const { share, maxFactor } = tuning.compiled.attempt;
  if (isStalled) return share * done;
  // the forecast cannot know of an error in the next level
  return Math.min(maxFactor * credited(done), share * (done + Math.min(left, budget.millisecondsLeft() / 1000)));
}

/** The budget of one attempt to compile. It covers each start from Init, until the interpreter goes on. */
export class Attempt {
  readonly worked = workwatch();
  readonly #settings: BreadthFirstSettings;
  readonly #interpreter: InterpreterWork;
  /** For tests, it may have no limit and take over in any case; see NOTE(interruptions). */
  readonly #isForced = interrupts("takeOver");
  #budget: number;
  /** The milliseconds that were left of the time limit at its start; 0 if the clock does not count. */
  readonly #timeLeft: number;

  constructor(budget: number, interpreter: InterpreterWork, settings: BreadthFirstSettings) {
    const left = settings.budget.millisecondsLeft();
    this.#settings = settings;
    this.#interpreter = interpreter;
    this.#budget = this.#isForced ? Infinity : budget;
    // in a portfolio, the clock would also count the turns of other engines
    this.#timeLeft = settings.grant === undefined && left < Infinity ? left : 0;
  }

  /** Returns the work that a search which catches up may still take. */
  leftToCatchUp({ expansion }: Compiled): number {
    const { done, perState } = this.#interpreter;
    const { growingFactor, circuitBudgets, minBudget } = tuning.compiled.attempt;
    const budget = Math.max(this.#budget, expansion.work.circuits > 0 ? circuitBudgets * minBudget : 0);
    const growing = expansion.hasGrowingFeatures && !this.#isForced ? growingFactor * credited(done) : Infinity;
    const stalled = expansion.stall === null ? Infinity : budgetFor(done, 0, this.#settings, true);
    const free = expansion.freeSeconds + this.#priceOfKernel(expansion, perState);
    return Math.min(budget, growing, stalled) + free - this.worked();
  }

  /** Throws `NoCircuit` if a search that catches up has spent its work or its time. */
  checkCatchingUp(compiled: Compiled): void {
    if (this.leftToCatchUp(compiled) < 0 || interrupts("discard")) throw new OverBudget();
    // counted work underrates code that has not run before, so the clock bounds the set-up too
    const { isSettingUp, isPromising } = compiled.expansion;
    const end = this.#timeLeft * (1 - tuning.compiled.attempt.share) ** (isPromising ? 2 : 1);
    if (isSettingUp && this.#settings.budget.millisecondsLeft() < end) throw new Exhausted("time");
  }

  /** Whether a search that has caught up was faster than the interpreter, apart from compiling. One that has finished Init
   *  for it was, since the interpreter would have to do that again. */
  wasFaster({ search: { expanded }, expansion }: Compiled): boolean {
    return this.#isForced || expanded === 0 || expansion.steadySeconds < this.#interpreter.perState * expanded;
  }

  /** Returns the work that a search which has taken over may still spend on compiling. Its budget grows with the work
   *  that the interpreter would have needed for its states. */
  leftToCompile({ search, expansion }: Compiled): number {
    const { byKernel, trapped, trapSeconds } = expansion.work;
    const perState = Math.max(this.#interpreter.perState, trapSeconds / Math.max(1, trapped));
    const done = Math.max(this.#interpreter.done, perState * (byKernel + trapped));
    const budget = budgetFor(done, perState * search.statesLeft, this.#settings, expansion.stall !== null);
    // a search that starts again keeps what it had
    this.#budget = expansion.stall === null ? Math.max(this.#budget, budget) : budget;
    return this.#budget + this.#priceOfKernel(expansion, perState) - expansion.work.compileSeconds;
  }

  /** Throws `OverBudget` if a search that has taken over cannot afford its first circuit, or is slowed by its traps. */
  checkAlone(compiled: Compiled): void {
    const hasCircuit = compiled.expansion.work.circuits > 0;
    if (hasCircuit ? this.#areThreadsFaster(compiled) : this.leftToCompile(compiled) < 0) throw new OverBudget();
  }

  /** A kernel that takes less than this is worth running, however long the interpreter has run before. */
  #priceOfKernel({ work }: CompiledExpansion, perState: number): number {
    return tuning.compiled.attempt.kernelShare * perState * work.byKernel;
  }

  /** One thread expands all traps. Returns whether they persist, and the interpreter's threads would finish sooner even
   *  if they start from Init. */
  #areThreadsFaster({ search, expansion }: Compiled): boolean {
    const { workers, maxInterpreters = workers, startHelper, grant } = this.#settings;
    const { trapped, trapSeconds, compileSeconds } = expansion.work;
    const { persistence, threadGain } = tuning.compiled.outrun;
    if (startHelper === undefined || grant !== undefined || trapSeconds <= persistence * compileSeconds) return false;
    const slowdown = (trapped / search.expanded) * threadGain * Math.min(workers, maxInterpreters);
    return slowdown > 1 && (slowdown - 1) * search.statesLeft > search.expanded;
  }
}
