import { tuning, workwatch } from "../runtime/index.ts";
import type { Term } from "./term/term-table.ts";
import type { Answer, CheckLimits, Solver } from "./solver.ts";

/**
 * Wraps an external solver so that its answers are checked: a model by evaluating the formula, and "unsat", which comes
 * without a proof, by also querying our own solver. On the shipped specs that takes no longer than CaDiCaL did.
 *
 * `name` reports the outcome: both solvers while everything is confirmed, only the external one once a confirmation has
 * run out of budget, and only `own` after a wrong answer.
 */
export function doubleChecked(program: Solver, own: Solver): Solver {
  return new DoubleChecked(program, own);
}

class DoubleChecked implements Solver {
  readonly #program: Solver;
  readonly #own: Solver;
  readonly #asserted: Term[] = [];
  #worked = 0; // work seconds of `own`
  #trusted: "both" | "program" | "own" = "both";

  constructor(program: Solver, own: Solver) {
    this.#program = program;
    this.#own = own;
  }

  get name(): string {
    switch (this.#trusted) {
      case "both":
        return `${this.#program.name}, confirmed by ${this.#own.name}`;
      case "program":
        return this.#program.name;
      case "own":
        return `${this.#own.name}, after a wrong answer from ${this.#program.name}`;
    }
  }

  assert(t: Term): void {
    this.#asserted.push(t);
    if (this.#trusted !== "own") this.#program.assert(t);
    if (this.#trusted !== "program") this.#own.assert(t);
  }

  async check(assumptions: readonly Term[], { conflicts: _, ...limits }: CheckLimits = {}): Promise<Answer> {
    if (this.#trusted === "own") return this.#own.check(assumptions, limits);
    const answer = await this.#program.check(assumptions, limits);
    const wrongModel =
      answer.kind === "sat" && ![...this.#asserted, ...assumptions].every((t) => answer.model.truth(t));
    if (answer.kind === "unknown" || (answer.kind === "sat" && !wrongModel)) return answer;
    if (this.#trusted === "program")
      return wrongModel
        ? { kind: "unknown", reason: "incomplete", detail: `${this.#program.name} gave a wrong model` }
        : answer;
    const budget = wrongModel ? {} : { workSeconds: this.#budget() };
    const worked = workwatch();
    const second = await this.#own.check(assumptions, { ...limits, ...budget });
    this.#worked += worked();
    if (wrongModel || second.kind === "sat") this.#trusted = "own";
    else if (second.kind === "unknown") this.#trusted = "program";
    return this.#trusted === "program" ? answer : second;
  }

  /** Returns the work seconds that are left for confirmations; always enough for an easy one. */
  #budget(): number {
    const { min, max } = tuning.solvers.confirm;
    return Math.max(
      tuning.scheduler.slice,
      tuning.budgets.margin * (min + Math.min(secondsOf(this.#program), max)) - this.#worked,
    );
  }

  statistics(): Readonly<Record<string, number>> {
    const { seconds = 0, ...counts } = this.#program.statistics();
    return { ...counts, seconds: seconds + secondsOf(this.#own) };
  }

  dispose(): void {
    this.#program.dispose();
    this.#own.dispose();
  }
}

const secondsOf = (solver: Solver): number => solver.statistics().seconds ?? 0;
