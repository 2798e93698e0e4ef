import type { Expr, NamedExpr, Program } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/index.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { assignmentsAndTests, assumedBy } from "./candidate-states.ts";
import type { InductOptions } from "./check-inductive.ts";
import { keyOf, type Question, supportOf } from "./obligation.ts";
import type { Entry, ResultCache } from "./result-cache.ts";

/** The kept proofs of one obligation, which differ in their support or size. */
const maxProofs = 4;

/**
 * The identity of an obligation in the cache: its description, and the formulas that it reads besides the candidate.
 */
export interface Subject {
  readonly method: "finite" | "first-order";
  readonly question: Question;
  readonly reads: readonly Expr[];
  /** See `CachedProof`. */
  readonly size: number | null;
}

interface CachedProof {
  /** The digests of the conjuncts that the proof assumes, types included. */
  readonly needs: readonly string[];
  /** The proof holds for sets and sequences of up to this many elements; null means any size. */
  readonly size: number | null;
}

interface CachedCounterexample {
  readonly states: readonly (readonly Value[])[];
  readonly isMinimized: boolean;
}

interface Conjunct extends NamedExpr {
  readonly digest: string | null;
  readonly isType: boolean;
}

/**
 * Looks up and records the proofs and counterexamples of obligations, between runs of `induct`.
 *
 * A proof is stored with its support: the conjuncts of the candidate that it assumes. It is reused if the claim, the
 * action and the options are the same, and the candidate still has the types and that support. The conditions of
 * `ResultCache` apply too.
 */
export class ProofCache {
  readonly #results: ResultCache;
  readonly #settings: readonly unknown[];
  readonly #constants: readonly Expr[];
  readonly #conjuncts: readonly Conjunct[];
  readonly #assumed: ReadonlySet<string>;

  constructor(program: Program, options: InductOptions, results: ResultCache) {
    const { candidate, constantInit, length, complete, solver, encoding } = options;
    this.#results = results;
    this.#settings = [length, complete, solver, encoding];
    this.#constants = constantInit === undefined ? [] : [constantInit.expr];
    const types = new Set(assignmentsAndTests(program, assumedBy(options)).assignments.map(({ written }) => written));
    this.#conjuncts = splitConjuncts(program, candidate).map((c) => ({
      ...c,
      digest: results.digestOf(c.expr),
      isType: types.has(c.expr),
    }));
    this.#assumed = new Set(this.#conjuncts.flatMap(({ digest }) => digest ?? []));
  }

  /** Returns the smallest support among the cached proofs that apply; null if there is none. */
  lookUp(subject: Subject): readonly string[] | null {
    const found = (this.#proofsOf(subject).get() ?? [])
      .filter((proof) => applies(proof, this.#assumed, subject.size))
      .toSorted((a, b) => a.needs.length - b.needs.length)
      .at(0);
    if (found === undefined) return null;
    this.#results.isTrusted = true;
    const lemmas = this.#conjuncts.filter(({ digest, isType }) => !isType && found.needs.includes(digest ?? ""));
    return supportOf(subject.question, lemmas);
  }

  /** Caches proved obligations. One without a `support` depends on the whole candidate. */
  record(proved: readonly (Subject & { readonly support?: readonly string[] | undefined })[]): void {
    for (const { support, ...subject } of proved) {
      const used = this.#conjuncts.filter(
        ({ name, isType }) => isType || name === subject.question.conjunct.name || (support?.includes(name) ?? true),
      );
      const proof = { needs: used.flatMap(({ digest }) => digest ?? []), size: subject.size };
      const entry = this.#proofsOf(subject);
      const known = entry.latest() ?? [];
      const hasUncacheableConjunct = proof.needs.length < used.length;
      if (hasUncacheableConjunct || known.some((other) => subsumes(other, proof))) continue;
      entry.set([...known.filter((other) => !subsumes(proof, other)), proof].slice(-maxProofs));
    }
  }

  /** Returns the entry for the states of the obligation's last counterexample. They are only a hint, which the solver
   *  and the replay check again, so the key has just the names and the types. */
  counterexampleOf(question: Question): Entry<CachedCounterexample> {
    const types = this.#conjuncts.filter(({ isType }) => isType).map(({ expr }) => expr);
    return this.#results.entry(["counterexample", this.#settings, keyOf(question)], types);
  }

  #proofsOf({ method, question: { kind, action }, reads }: Subject): Entry<readonly CachedProof[]> {
    const data = ["proofs", this.#settings, this.#constants.length, method, kind, action];
    return this.#results.entry(data, [...this.#constants, ...reads]);
  }
}

/** Whether the proof is valid for these assumed conjuncts and this size. */
function applies(proof: CachedProof, assumed: ReadonlySet<string>, size: number | null): boolean {
  return (proof.size ?? Infinity) >= (size ?? Infinity) && proof.needs.every((digest) => assumed.has(digest));
}

/** Whether proof `a` applies wherever `b` does. */
const subsumes = (a: CachedProof, b: CachedProof): boolean => applies(a, new Set(b.needs), b.size);
