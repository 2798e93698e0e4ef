import { nextTurn } from "../runtime/next-turn.ts";
import type { Term } from "../term/term-table.ts";
import type { Slots } from "../base/slots.ts";
import type { Answer, CheckLimits, Solver } from "./solver.ts";

export interface LanesOptions {
  /** Makes one more solver over the same table; `isApart`: it works outside this thread. */
  readonly more: (isApart: boolean) => Promise<Solver>;
  /** For how many solvers there are processors; the lanes of several tables may share them. */
  readonly slots: Slots;
  /** Before this time, as performance.now() has it, the first solver works alone: small questions are answered sooner
   *  than another thread starts. */
  readonly from: number;
}

/** The processor time that a further solver takes to start; less work than that is not worth one. */
const startMilliseconds = 300;

/** Lets messages in after so many milliseconds. */
const slice = 50;

/** A further solver, and how much it knows of what is asserted. */
interface Informed {
  readonly solver: Solver;
  known: number;
}

/** Several solvers over one table. The first answers single questions; many that do not depend on one another are shared
 *  with the others. */
export class Lanes {
  readonly #first: Solver;
  readonly #options: LanesOptions;
  readonly #others: Informed[] = [];
  #witness: Informed | undefined;
  readonly #asserted: Term[] = [];

  constructor(first: Solver, options: LanesOptions) {
    this.#first = first;
    this.#options = options;
  }

  /** The solver that has answered; one that knows integers where there were any. */
  get name(): string {
    const names = [this.#first, ...this.#others.map(({ solver }) => solver)].map(({ name }) => name);
    return names.find((name) => name !== "talus-sat") ?? this.#first.name;
  }

  get seconds(): number {
    return [this.#first, ...this.#others.map(({ solver }) => solver)].reduce(
      (sum, solver) => sum + (solver.statistics().seconds ?? 0),
      0,
    );
  }

  assert(t: Term): void {
    this.#asserted.push(t);
    this.#first.assert(t);
  }

  check(assumptions: readonly Term[], limits: CheckLimits): Promise<Answer> {
    return this.#first.check(assumptions, limits);
  }

  /** Calls `answer` with each question and a solver for it; who gets which depends on time. */
  async each<Q>(questions: readonly Q[], answer: (question: Q, solver: Solver) => Promise<void>): Promise<void> {
    const { slots, from } = this.#options;
    const open = [...questions];
    const lanes: Promise<void>[] = [];
    let yielded = performance.now();
    const lane = async (solverOf: () => Promise<Solver>, isOver: () => boolean): Promise<void> => {
      await slots.take();
      try {
        const solver = open.length === 0 ? this.#first : await solverOf();
        for (let question = open.shift(); question !== undefined; question = isOver() ? undefined : open.shift()) {
          await answer(question, solver);
          if (performance.now() - yielded < slice) continue;
          await nextTurn();
          yielded = performance.now();
        }
      } catch (error) {
        open.length = 0; // the others end soon
        throw error;
      } finally {
        slots.release();
      }
    };
    const startOthers = (): void => {
      // a solver in this thread would keep it from serving the others
      const count = this.#first.isApart === true ? slots.size - 1 : slots.size;
      for (let i = 0; i < Math.min(open.length - 1, count); i++) {
        const other = lane(
          () => this.#other(i),
          () => false,
        );
        other.catch(() => undefined); // it is looked at below
        lanes.push(other);
      }
    };
    const own = lane(
      () => Promise.resolve(this.#first),
      () => lanes.length > 0 && this.#first.isApart !== true,
    );
    const now = performance.now();
    const wait = (this.#others.length > 0 ? from : Math.max(from, now + startMilliseconds)) - now;
    if (slots.size > 1 && wait <= 0) startOthers();
    const timer = slots.size > 1 && wait > 0 ? setTimeout(startOthers, wait) : undefined;
    try {
      await own;
      clearTimeout(timer);
      await Promise.all(lanes);
    } finally {
      clearTimeout(timer);
      await Promise.allSettled(lanes);
    }
  }

  /** A solver that gets no questions from here: its models depend on nothing but what the caller asks it. */
  async witness(): Promise<Solver> {
    this.#witness ??= { solver: await this.#options.more(false), known: 0 };
    return this.#informed(this.#witness);
  }

  /** The solver of a further lane. */
  async #other(i: number): Promise<Solver> {
    return this.#informed((this.#others[i] ??= { solver: await this.#options.more(true), known: 0 }));
  }

  /** Tells a solver what it does not know of all that is asserted. */
  #informed(informed: Informed): Solver {
    for (const t of this.#asserted.slice(informed.known)) informed.solver.assert(t);
    informed.known = this.#asserted.length;
    return informed.solver;
  }

  dispose(): void {
    this.#first.dispose();
    for (const { solver } of this.#others) solver.dispose();
    this.#witness?.solver.dispose();
  }
}
