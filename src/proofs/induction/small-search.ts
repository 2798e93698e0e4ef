// Most counterexamples to induction need only small integers. The SAT solver finds those many times faster than Z3,
// which spends its time on the obligations that hold.
import { call, literal } from "../../core/ir/build.ts";
import { type Budget, tuning } from "../../runtime/index.ts";
import { blastingSolver } from "../../solver/blasting-solver.ts";
import { selfChecking } from "../../solver/self-checking.ts";
import { budgetSpent, type Solver } from "../../solver/solver.ts";
import type { TermTable } from "../../solver/term/term-table.ts";
import { invariant } from "../../base/invariant.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { Probe } from "../../engines/shared/cross-check/index.ts";
import type { InductOptions, Parts } from "./check-inductive.ts";
import { type Formulas, withFiniteRanges } from "./finite-ranges.ts";
import { keyOf, type Obligation } from "./obligation.ts";
import { isProperty } from "./is-property.ts";

/** Searches for counterexamples with small integers and `withFiniteRanges`, in ever larger sets and sequences.
 *  Invariant: only replayed failures leave this class. Its passes have no support, and so record no proof. */
export class SmallSearch {
  readonly failed: Obligation[] = [];
  readonly #written: Formulas;
  readonly #formulas: Formulas;
  readonly #options: InductOptions;
  readonly #check: (problem: Problem, options: InductOptions) => Promise<Parts>;
  /** Infinity if the exact search has left nothing out. */
  readonly #firstSize: number;

  /** `smallest`: the results of the exact search with size 1. */
  constructor(
    problem: Problem,
    options: InductOptions,
    smallest: Parts,
    check: (problem: Problem, options: InductOptions) => Promise<Parts>,
  ) {
    this.#written = { problem, candidate: options.candidate, safety: options.safety };
    this.#formulas = withFiniteRanges(this.#written);
    this.#options = options;
    this.#check = check;
    this.#firstSize = this.#formulas !== this.#written ? 1 : smallest.some((part) => part.isTruncated) ? 2 : Infinity;
  }

  /** Goes on to the maximum size, and beyond it while nothing fails and some action is never enabled.
   *  Each obligation gets so many `conflicts`. */
  async run(
    budget: Budget,
    conflicts: number,
    refuted: readonly Obligation[],
    skipped: ReadonlySet<string>,
  ): Promise<void> {
    const { problem, candidate, safety } = this.#formulas;
    const createSolver: InductOptions["createSolver"] = (terms, isWitness) =>
      smallSolver(terms, isWitness ? undefined : conflicts);
    let hasDisabled = false;
    const mayEnable = (size: number): boolean =>
      hasDisabled && size <= tuning.integerProofs.enablingSize && refuted.length + this.failed.length === 0;
    for (
      let size = this.#firstSize;
      (size <= (this.#options.size ?? 1) || mayEnable(size)) && budget.spent() === null;
      size++
    ) {
      const known = [...refuted, ...this.failed];
      const parts = await this.#check(problem, {
        ...this.#options,
        ...{ candidate, safety, budget, skipped, refuted: known, size, createSolver },
        ...{ findsSupport: false, sample: undefined, onDecided: undefined },
        confirms: (o) => this.#failsAsWritten(o),
        replaySeconds: tuning.integerProofs.smallReplay,
      });
      const found = parts.flatMap((part) => part.obligations).filter((o) => o.answer === "fails");
      this.failed.push(...found.filter((o) => !known.some((k) => keyOf(k) === keyOf(o)) && this.#failsAsWritten(o)));
      if (!parts.some((part) => part.isTruncated)) return;
      hasDisabled = (parts[1].result?.length ?? 0) > 0;
    }
  }

  /** After a rewriting, only violations count. They are cross-checked with all small integers in each range. */
  #failsAsWritten({ kind, conjunct, counterexamples }: Obligation): boolean {
    if (this.#formulas === this.#written) return true;
    const radius = tuning.integers.smallRadius + 1;
    const { problem, candidate, safety } = withFiniteRanges(
      this.#written,
      call("..", literal(-radius), literal(radius)),
    );
    const probe = new Probe(problem);
    const predicates = [candidate, ...safety].flatMap((predicate) => splitConjuncts(problem.program, predicate));
    const claim = isProperty(conjunct) ? conjunct : predicates.find(({ name }) => name === conjunct.name);
    return counterexamples.every((verdict) => {
      if (verdict.kind !== "violated" || claim === undefined) return false;
      const { states } = verdict.trace;
      const [first, last] = [states[0].values, states[states.length - 1].values];
      const isAction = isProperty(conjunct) && kind === "consecution";
      invariant(
        (kind === "initiation" || probe.truth(candidate, 1, first) !== false) &&
          (isAction ? probe.truth(claim, 1, first, last) : probe.truth(claim, states.length, last)) !== true,
        "a quantifier has the same value over a wider range",
      );
      return true;
    });
  }
}

/** Returns a solver whose "unsat" says only that it has found no model with small integers within so many conflicts. */
export function smallSolver(terms: TermTable, conflicts?: number): Solver {
  const solver = selfChecking(blastingSolver(terms, "small"));
  return {
    ...solver,
    async check(assumptions, limits) {
      const answer = await solver.check(assumptions, { ...limits, conflicts });
      const hasNone =
        answer.kind === "unknown" && limits?.budget?.spent() == null && answer.detail !== budgetSpent.detail;
      return hasNone ? { kind: "unsat", core: assumptions } : answer;
    },
  };
}
