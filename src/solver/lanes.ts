import { tuning, workwatch } from "../runtime/index.ts";
import type { Term } from "./term/term-table.ts";
import { Slots } from "../base/slots.ts";
import type { Answer, CheckLimits, Solver } from "./solver.ts";

export interface LanesOptions {
  /** Makes one more solver over the same table; `isApart`: it works outside this thread. */
  readonly more: (isApart: boolean) => Promise<Solver>;
  /** For how many solvers there are processors. */
  readonly size: number;
  /** Work seconds in which the first solver works alone: small queries are answered sooner than a thread starts. */
  readonly secondsAlone: number;
}

/** Answers a query with this solver; each check must include `limits`. */
type Answerer<Q> = (question: Q, solver: Solver, limits: CheckLimits) => Promise<void>;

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
  readonly #worked = workwatch();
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

  /** Calls `answer` with each query and a solver for it. */
  async each<Q>(questions: readonly Q[], answer: Answerer<Q>): Promise<void> {
    const { size, secondsAlone } = this.#options;
    const from = this.#others.length > 0 ? 0 : Math.max(secondsAlone, this.#worked() + tuning.solvers.poolStart);
    for (const [i, question] of questions.entries()) {
      if (size > 1 && i + 1 < questions.length && this.#worked() >= from)
        return this.#share(questions.slice(i), answer);
      await answer(question, this.#first, {});
    }
  }

  /** The solvers work in parallel, but this thread serves them in a fixed rotation, one reply at a time. So timing
   *  affects neither their queries, nor the lemmas that they see, nor the work that is charged. */
  async #share<Q>(open: Q[], answer: Answerer<Q>): Promise<void> {
    const turn = new Slots(1);
    const passTurn = (): Promise<void> => {
      turn.release();
      return turn.take();
    };
    // a solver in this thread would keep it from serving the others
    const own = this.#first.isApart === true ? 1 : 0;
    const lanes = Array.from({ length: Math.min(open.length, this.#options.size) }, async (_, i) => {
      await turn.take();
      try {
        const solver = i < own ? this.#first : await this.#other(i - own);
        for (let question = open.shift(); question !== undefined; question = open.shift())
          await answer(question, solver, { passTurn });
      } finally {
        open.length = 0; // after an error the others end soon
        turn.release();
      }
    });
    await Promise.allSettled(lanes);
    await Promise.all(lanes);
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
