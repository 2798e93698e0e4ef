import type { Expr } from "../../core/ir/ir.ts";
import { holds } from "./logic/evaluate.ts";
import type { Frame, Node } from "./logic/node.ts";
import type { Reach, Sample, State } from "./sample/sample.ts";
import type { Rule } from "./sources/preconditions/instantiate.ts";

/** A state predicate that may become a conjunct of an inductive invariant. */
export interface Lemma {
  /** The states that it excludes, and the predicate that the solver gets. */
  readonly bad: Node;
  readonly expr: Expr;
  /** Equal for lemmas that differ only in the names of their variables. */
  readonly key: string;
  readonly cost: number;
  /** The states in which it has to hold. */
  readonly reach: Reach;
  /** "required": the proof must have it. "stated": the spec or the user has written it. "template": a linear
   *  inequality, which may compare unrelated numbers. */
  readonly source: "required" | "stated" | "template" | "precondition" | "quorum";
  /** The action from whose precondition it was derived. */
  readonly action?: string;
  readonly rule?: Rule;
}

/** So many states stay in the processor's cache while each lemma is tested on them. */
const statesAtOnce = 500;

/** The conjectures of a run that nothing has refuted. */
export class LemmaPool {
  readonly #sample: Sample;
  readonly #alive = new Map<string, Lemma>();
  /** Those that were not tested on the sample yet. */
  readonly #untested = new Set<Lemma>();
  /** The keys of those that were given up for another reason than a sampled state. */
  readonly #rejected = new Set<string>();

  constructor(sample: Sample) {
    this.#sample = sample;
  }

  has(lemma: Lemma): boolean {
    return lemma.source === "required" || this.#alive.get(lemma.key) === lemma;
  }

  /** Whether a lemma with this key would be a new one. A template does not count, since it is offered only after the
   *  derived lemmas. */
  isNew(key: string): boolean {
    return (this.#alive.get(key)?.source ?? "template") === "template" && !this.#rejected.has(key);
  }

  /** Adds a lemma that holds in the sample. */
  add(lemma: Lemma): void {
    this.#alive.set(lemma.key, lemma);
  }

  /** Adds a lemma that is tested when it is first needed. */
  propose(lemma: Lemma): void {
    if (this.#alive.has(lemma.key)) return;
    this.add(lemma);
    this.#untested.add(lemma);
  }

  reject({ key }: Lemma): void {
    this.#alive.delete(key);
    this.#rejected.add(key);
  }

  /** Lets the rejected lemmas be derived again. */
  forgive(): void {
    this.#rejected.clear();
  }

  /** Drops the lemmas that fail in one of these states. */
  refuteBy(states: readonly State[]): void {
    for (let start = 0; start < states.length; start += statesAtOnce) {
      const some = states.slice(start, start + statesAtOnce);
      for (const lemma of this.#alive.values()) {
        const index = this.#untested.has(lemma) ? -1 : this.#sample.indexIn(some, lemma.bad, lemma.reach);
        if (index < 0) continue;
        this.#sample.noteRefuter(some[index]);
        this.#alive.delete(lemma.key);
      }
    }
  }

  /** Yields the lemmas that are false in a state, the cheapest first. */
  *against(at: Frame, isWanted: (lemma: Lemma) => boolean = () => true): Generator<Lemma, void, void> {
    for (const lemma of byCost([...this.#alive.values()].filter((lemma) => isWanted(lemma) && holds(lemma.bad, at))))
      if (this.#isPlausible(lemma)) yield lemma;
  }

  /** Returns the rules of the forward source. */
  rules(): readonly Rule[] {
    return [...this.#alive.values()].flatMap((lemma) => (lemma.rule && this.#isPlausible(lemma) ? [lemma.rule] : []));
  }

  #isPlausible(lemma: Lemma): boolean {
    if (this.#untested.delete(lemma) && this.#sample.find(lemma.bad, lemma.reach) !== undefined)
      this.#alive.delete(lemma.key);
    return this.has(lemma);
  }
}

export const byCost = (lemmas: Iterable<Lemma>): readonly Lemma[] => [...lemmas].sort((a, b) => a.cost - b.cost);
