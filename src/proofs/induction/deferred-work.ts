// The verdict of a failed induction needs one replayed counterexample. Everything else can wait until the user has seen
// it: minimizing counterexamples, deciding the hard obligations, and finding supports.
import type { Budget } from "../../runtime/index.ts";
import { evaluable, infiniteSet, isImplication, type Obligation, postponed, type Question } from "./obligation.ts";

export interface DeferralOptions {
  /** That of the whole run: the share of the pass that has deferred some work may be spent by then. */
  readonly budget: Budget;
  /** Whether every counterexample to this obligation is reported. The others are minimized at once. */
  readonly countsAlways: (question: Question) => boolean;
  /** Receives the first failure that shows that the candidate is not inductive. */
  readonly onRefuted: (failed: Obligation) => void;
}

interface Task {
  readonly question: Question;
  /** Returns the new result of the obligation; null if the old one stands. */
  readonly run: () => Promise<Obligation | null>;
}

/** Collects the work that an induction puts off. Its methods take the obligations of the report, and return them with
 *  the new results. Invariant: they change no obligation that holds, and a failed one stays failed. */
export class DeferredWork {
  readonly options: DeferralOptions;
  /** The failure that `onRefuted` has received. */
  refutation: Obligation | null = null;
  /** Adds the supports of the proved obligations. Set by `checkInductive`. */
  withSupport: (obligations: readonly Obligation[]) => Promise<readonly Obligation[]> = (all) => Promise.resolve(all);
  readonly #minimizations: Task[] = [];
  readonly #decisions: Task[] = [];
  readonly #solvers = new Set<{ dispose(): void }>();

  constructor(options: DeferralOptions) {
    this.options = options;
  }

  /** Takes note of a failure. After one that is only about an implication, the verdict may still get worse. */
  noteFailure(failed: Obligation): void {
    if (this.refutation !== null || isImplication(failed) || !this.options.countsAlways(failed)) return;
    this.refutation = failed;
    this.options.onRefuted(failed);
  }

  deferMinimization(task: Task): void {
    this.#minimizations.push(task);
  }

  deferDecision(task: Task): void {
    this.#decisions.push(task);
  }

  /** Makes `dispose` end a solver that the tasks may start. */
  own(solver: { dispose(): void }): void {
    this.#solvers.add(solver);
  }

  /** Minimizes the counterexamples of the wanted obligations. */
  minimize(all: readonly Obligation[], isWanted: (o: Obligation) => boolean): Promise<readonly Obligation[]> {
    return this.#perform(this.#minimizations, all, (o) => o.answer === "fails" && isWanted(o));
  }

  /** Decides the wanted ones among the postponed obligations. One that the budget leaves undecided gets its reason. */
  async decide(all: readonly Obligation[], isWanted = (_: Obligation) => true): Promise<readonly Obligation[]> {
    const isDue = (o: Obligation): boolean => o.reason === postponed && isWanted(o);
    // after a constraint that enumerates an infinite set, the encoding may lack steps
    const isExact = all.every((o) => o.reason !== infiniteSet || !o.conjunct.name.endsWith(evaluable("")));
    const decided = await this.#perform(this.#decisions, all, (o) => isExact && isDue(o));
    const reason = this.options.budget.spent() ?? infiniteSet;
    return decided.map((o) => (isDue(o) ? { ...o, reason } : o));
  }

  dispose(): void {
    for (const solver of this.#solvers) solver.dispose();
  }

  async #perform(
    tasks: Task[],
    all: readonly Obligation[],
    isWanted: (o: Obligation) => boolean,
  ): Promise<readonly Obligation[]> {
    const results: Obligation[] = [];
    for (const o of all) {
      // each pass has its own objects for the conjuncts, so this finds the task of the pass that has listed it
      const isOwn = ({ question: q }: Task): boolean =>
        q.conjunct === o.conjunct && q.kind === o.kind && q.action === o.action && q.steps === o.steps;
      const index = isWanted(o) && this.options.budget.spent() === null ? tasks.findIndex(isOwn) : -1;
      const result = index < 0 ? null : await tasks.splice(index, 1)[0].run();
      results.push(result === null ? o : { ...result, seconds: o.seconds + result.seconds });
    }
    return results;
  }
}
