import { expressionKey } from "../../../core/ir/expression-key.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import type { Value } from "../../../core/value/index.ts";
import { type Budget, checkpoint } from "../../../runtime/index.ts";
import { autoSolver } from "../../../solver/auto-solver.ts";
import { knowsIntegers } from "../../../solver/names.ts";
import type { Solver } from "../../../solver/solver.ts";
import type { TermTable } from "../../../solver/term/term-table.ts";
import { CandidateQueries } from "../steps/candidate-queries.ts";
import type { Candidate } from "../steps/candidate-encoder.ts";
import type { TypedSystem } from "../steps/typed-system.ts";

/** Candidates that are inductive in a system, together with its type invariant. */
export interface Inductive {
  readonly queries: CandidateQueries;
  readonly lemmas: readonly Candidate[];
}

/** The outcome of the rounds so far. */
export interface Progress {
  /** Whether no round has refuted the candidate. */
  readonly survives: (candidate: Expr) => boolean;
  /** The counterexamples of the last round, and whether it refuted the type invariant. */
  readonly states: readonly (readonly Value[])[];
  readonly isTypeRefuted: boolean;
}

/** Returns the type invariant and the candidates of the next round, or null to give up. */
export type Propose = (
  progress: Progress,
) => { readonly types: readonly Expr[]; readonly exprs: readonly Expr[] } | null;

/** Returns the system for a type invariant, or null if the budget ends. Throws `Unsupported`. */
export type SystemSource = (types: readonly Expr[]) => TypedSystem | Promise<TypedSystem | null>;

/** Houdini (Flanagan, Leino, FME'01): drops candidates until the rest is inductive. The caller proposes the candidates
 *  of each round, and the type invariant over which the current state ranges. Rounds with the same types share their
 *  encoding and their solver. No result is trusted: the caller validates the invariant separately. */
export class Houdini {
  readonly #systemFor: SystemSource;
  readonly #budget: Budget;
  readonly #querySeconds: number | undefined;
  #queries: CandidateQueries | null = null;
  #solver: { readonly terms: TermTable; readonly solver: Solver } | null = null;

  /** `querySeconds` limits a query about one candidate. */
  constructor(systemFor: SystemSource, budget: Budget, querySeconds?: number) {
    this.#systemFor = systemFor;
    this.#budget = budget;
    this.#querySeconds = querySeconds;
  }

  /** Returns its solver for a table of terms, which replaces that for another table. */
  solverFor(terms: TermTable): Solver {
    if (this.#solver?.terms !== terms) this.dispose();
    this.#solver ??= { terms, solver: autoSolver(terms, {}) };
    return this.#solver.solver;
  }

  dispose(): void {
    this.#solver?.solver.dispose();
    this.#solver = null;
  }

  /** Returns the first proposal that is inductive; null if `propose` gives up or `budget` ends. Throws `Unsupported`. */
  async run(propose: Propose, budget: Budget = this.#budget): Promise<Inductive | null> {
    const dropped = new Set<string>();
    const survives = (candidate: Expr): boolean => !dropped.has(expressionKey(candidate));
    let progress: Progress = { survives, states: [], isTypeRefuted: false };
    while (budget.spent() === null) {
      const proposal = propose(progress);
      if (proposal === null) break;
      const queries = await this.#queriesFor(proposal.types);
      if (queries === null) break;
      await checkpoint(this.#budget.signal);
      const lemmas: Candidate[] = [];
      for (const expr of proposal.exprs) {
        lemmas.push(...queries.candidates([expr]));
        if (budget.due) await checkpoint(this.#budget.signal);
        if (budget.spent() !== null) return null;
      }
      const { broken, states } = await queries.refute(lemmas);
      if (broken.size === 0) return { queries, lemmas };
      for (const { expr } of broken) dropped.add(expressionKey(expr));
      progress = { survives, states, isTypeRefuted: broken.has(queries.typed.type) };
    }
    return null;
  }

  /** Returns the queries for this type invariant, reusing those of the last round if it is unchanged. */
  async #queriesFor(types: readonly Expr[]): Promise<CandidateQueries | null> {
    const keyOf = (conjuncts: readonly Expr[]): string => conjuncts.map(expressionKey).join();
    if (this.#queries !== null && keyOf(this.#queries.typed.types) === keyOf(types)) return this.#queries;
    // A SAT solver is replaced, or it would keep assigning the variables of the old system. Z3 is kept, since it is
    // costly to start.
    if (this.#queries !== null && !knowsIntegers(this.#solver?.solver.name ?? "")) this.dispose();
    const typed = await this.#systemFor(types);
    this.#queries =
      typed &&
      new CandidateQueries(typed, this.solverFor(typed.system.machine.m.terms), this.#budget, this.#querySeconds);
    return this.#queries;
  }
}
