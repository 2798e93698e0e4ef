import { tuning } from "../../../runtime/index.ts";

/** The work that the encoding of one optional candidate may take. A costly predicate tends to have many costly conjuncts,
 *  so each overrun halves it. */
export class CandidateBudget {
  /** In work seconds. */
  seconds: number;
  readonly #least: number;

  /** `stepWork` is that of the step whose states the candidates are about. They are encoded for so many `states`. */
  constructor(stepWork: number, states: number) {
    const { perState, perStep, leastShare } = tuning.prove.candidate;
    this.seconds = Math.max(perState * states, perStep * stepWork);
    this.#least = leastShare * this.seconds;
  }

  noteOverrun(): void {
    this.seconds = Math.max(this.#least, this.seconds / 2);
  }
}
