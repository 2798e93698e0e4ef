import { expressionKey } from "../../core/ir/expression-key.ts";
import type { Expr } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/index.ts";
import type { Machine } from "../../../encodings/tla/index.ts";
import { type Budget, checkpoint } from "../../runtime/index.ts";
import { autoSolver } from "../../solver/auto-solver.ts";
import { knowsIntegers } from "../../solver/names.ts";
import type { Solver } from "../../solver/solver.ts";
import { CandidateQueries } from "./candidate-queries.ts";
import { type Candidate, type Subject, typedSystem } from "./typed-system.ts";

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

/** The limits of one run. */
interface Limits {
  /** The maximum number of elements of an unbounded set or sequence; see `typedSystem`. */
  readonly size: number;
  /** The work seconds for a query about one candidate. */
  readonly query?: number;
}

/** Houdini (Flanagan, Leino, FME'01): drops candidates until the rest is inductive. The caller proposes the candidates
 *  of each round, and the type invariant over which the current state ranges. Rounds with the same types share their
 *  encoding and their solver. No result is trusted: the caller validates the invariant separately. */
export class Houdini {
  solver: Solver;
  readonly machine: Machine;
  readonly #subject: Subject;
  readonly #limits: Limits;
  readonly #budget: Budget;
  #queries: CandidateQueries | null = null;

  constructor(subject: Subject, machine: Machine, limits: Limits, budget: Budget) {
    this.#subject = subject;
    this.machine = machine;
    this.#limits = limits;
    this.#budget = budget;
    this.solver = autoSolver(machine.m.terms, {});
  }

  /** Returns the first proposal that is inductive; null if `propose` gives up or `budget` ends. Throws `Unsupported`. */
  async run(propose: Propose, budget: Budget = this.#budget): Promise<Inductive | null> {
    const dropped = new Set<string>();
    const survives = (candidate: Expr): boolean => !dropped.has(expressionKey(candidate));
    let progress: Progress = { survives, states: [], isTypeRefuted: false };
    while (budget.spent() === null) {
      const proposal = propose(progress);
      if (proposal === null) break;
      const queries = this.#queriesFor(proposal.types);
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
  #queriesFor(types: readonly Expr[]): CandidateQueries {
    const keyOf = (conjuncts: readonly Expr[]): string => conjuncts.map(expressionKey).join();
    if (this.#queries !== null && keyOf(this.#queries.typed.types) === keyOf(types)) return this.#queries;
    // A SAT solver is replaced, or it would keep assigning the variables of the old system. Z3 is kept, since it is
    // costly to start.
    if (this.#queries !== null && !knowsIntegers(this.solver.name)) {
      this.solver.dispose();
      this.solver = autoSolver(this.machine.m.terms, {});
    }
    const typed = typedSystem(this.#subject, types, this.machine, this.#limits.size);
    this.#queries = new CandidateQueries(typed, this.solver, this.#budget, this.#limits.query);
    return this.#queries;
  }
}
