import type { Term } from "./term/term-table.ts";

/** A clause that a solver has learned: it follows from what is asserted. */
export interface Lemma<Literal> {
  /** Levels of the search at which its literals had their values; fewer are better. */
  readonly glue: number;
  readonly literals: readonly Literal[];
}

/** A lemma in the log. */
interface Entry extends Lemma<Term> {
  readonly by: object;
  /** How many assertions it relies on. */
  readonly assertions: number;
}

/** What solvers over one table tell one another. A count of assertions identifies them if all solvers get the same ones in
 *  the same order; otherwise the caller must know which lemmas are valid for whom, as `Feasibility` does. */
export class LemmaLog {
  #entries: Entry[] = [];
  #forgotten = 0;
  readonly #mostKept: number;

  /** The log forgets the older half beyond `mostKept` lemmas, an even number. */
  constructor(mostKept = 100_000) {
    this.#mostKept = mostKept;
  }

  add(lemma: Lemma<Term>, by: object, assertions: number): void {
    this.#entries.push({ ...lemma, by, assertions });
    if (this.#entries.length <= this.#mostKept) return;
    this.#entries = this.#entries.slice(this.#mostKept / 2);
    this.#forgotten += this.#mostKept / 2;
  }

  /** The lemmas of others from this place of the log on that hold for someone with so many assertions, and the place to go on
   *  from. */
  since(
    place: number,
    by: object,
    assertions: number,
  ): { readonly lemmas: readonly Lemma<Term>[]; readonly place: number } {
    const entries = this.#entries.slice(Math.max(0, place - this.#forgotten));
    const lemmas = entries.filter((entry) => entry.by !== by && entry.assertions <= assertions);
    return { lemmas, place: this.#forgotten + this.#entries.length };
  }
}

/** Lemmas in one list of numbers: the glue, the number of literals, the literals. */
export function flatLemmas(lemmas: readonly Lemma<number>[]): Int32Array {
  return Int32Array.from(lemmas.flatMap(({ glue, literals }) => [glue, literals.length, ...literals]));
}

/** The lemmas in such a list. */
export function lemmasIn(list: ArrayLike<number>): readonly Lemma<number>[] {
  const lemmas: Lemma<number>[] = [];
  for (let at = 0; at < list.length; at += 2 + list[at + 1]) {
    const literals = Array.from({ length: list[at + 1] }, (_, i) => list[at + 2 + i]);
    lemmas.push({ glue: list[at], literals });
  }
  return lemmas;
}
