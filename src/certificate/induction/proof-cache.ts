import { groupBy } from "../../base/group-by.ts";
import { remember } from "../../base/remember.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { portableText } from "../../core/ir/portable-text.ts";
import { splitConjuncts } from "../../eval/problem/split-conjuncts.ts";
import { assignmentsAndTests, assumedBy } from "./candidate-states.ts";
import type { InductOptions } from "./check-inductive.ts";
import { applies, type KeptProof, type KeptProofs } from "./kept-proof.ts";
import { type Question, supportOf } from "./obligation.ts";
import { readsOnlyState } from "./reads-only-state.ts";

/** An obligation, with the formulas that it reads besides the candidate. */
export interface Subject {
  readonly method: "finite" | "first-order";
  readonly question: Question;
  readonly reads: readonly Expr[];
  /** See `KeptProof`. */
  readonly size: number | null;
}

interface Conjunct extends NamedExpr {
  readonly digest: string | null;
  readonly isType: boolean;
}

/** Looks up and records the proved obligations of one run.
 *
 *  Precondition of a hit: the claim, the action, the constraints, the ASSUMEs and the options are the same, with all
 *  definitions that they reach, and the candidate still has the types and the support of the proof. An obligation that
 *  reads a file, the environment or a register is never kept. A hit is never part of the verdict `proved`; see
 *  `checkInductive`. */
export class ProofCache {
  /** The number of successful lookups. */
  hits = 0;
  readonly #kept: KeptProofs;
  readonly #byKey: ReadonlyMap<string, readonly KeptProof[]>;
  readonly #digestOf: (e: Expr) => string | null;
  readonly #context: string | null;
  readonly #conjuncts: readonly Conjunct[];
  readonly #assumed: ReadonlySet<string>;

  constructor(problem: Problem, options: InductOptions, kept: KeptProofs) {
    const { program } = problem;
    const { candidate, constantInit, length, complete, solver, encoding } = options;
    this.#kept = kept;
    this.#byKey = groupBy(kept.proofs, ({ key }) => key);
    this.#digestOf = remember((e: Expr) =>
      readsOnlyState(program, e) ? kept.digest(portableText(program, [e])) : null,
    );
    const restrictions = checksOf(problem, "restriction");
    const common = [...program.assumptions, ...restrictions, ...(constantInit === undefined ? [] : [constantInit])];
    const names = [program.variables.map((v) => v.name), program.modelValues, restrictions.map((c) => c.about)];
    const settings = [program.assumptions.length, program.skipsUndefined, length, complete, solver, encoding];
    this.#context = this.#joined(
      [names, settings],
      common.map(({ expr }) => expr),
    );
    const types = new Set(assignmentsAndTests(program, assumedBy(options)).assignments.map(({ written }) => written));
    this.#conjuncts = splitConjuncts(program, candidate).map((c) => ({
      ...c,
      digest: this.#digestOf(c.expr),
      isType: types.has(c.expr),
    }));
    this.#assumed = new Set(this.#conjuncts.flatMap(({ digest }) => digest ?? []));
  }

  /** Returns the smallest support of the kept proofs that apply; null if there is none. */
  lookUp(subject: Subject): readonly string[] | null {
    const found = (this.#byKey.get(this.#keyOf(subject) ?? "") ?? [])
      .filter((proof) => applies(proof, this.#assumed, subject.size))
      .toSorted((a, b) => a.needs.length - b.needs.length)
      .at(0);
    if (found === undefined) return null;
    this.hits++;
    const lemmas = this.#conjuncts.filter(({ digest, isType }) => !isType && found.needs.includes(digest ?? ""));
    return supportOf(subject.question, lemmas);
  }

  /** Reports proved obligations to the store. One without a `support` depends on the whole candidate. */
  record(proved: readonly (Subject & { readonly support?: readonly string[] | undefined })[]): void {
    const proofs = proved.flatMap(({ support, ...subject }): KeptProof[] => {
      const key = this.#keyOf(subject);
      const used = this.#conjuncts.filter(
        ({ name, isType }) => isType || name === subject.question.conjunct.name || (support?.includes(name) ?? true),
      );
      const needs = used.flatMap(({ digest }) => digest ?? []);
      return key === null || needs.length < used.length ? [] : [{ key, needs, size: subject.size }];
    });
    if (proofs.length > 0) this.#kept.onProved(proofs);
  }

  #keyOf({ method, question: { kind, action }, reads }: Subject): string | null {
    return this.#context === null ? null : this.#joined([this.#context, method, kind, action], reads);
  }

  #joined(data: readonly unknown[], expressions: readonly Expr[]): string | null {
    const digests = expressions.map((e) => this.#digestOf(e));
    return digests.includes(null) ? null : this.#kept.digest(JSON.stringify([data, digests]));
  }
}
