import type { Expr, Program } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import type { Machine } from "../../../encodings/tla/index.ts";
import { tuning } from "../../runtime/index.ts";
import type { Answer, CheckLimits } from "../../solver/solver.ts";
import { disjuncts } from "../../solver/term/disjuncts.ts";
import { nodeKind, not, type Term, type TermTable } from "../../solver/term/term-table.ts";
import type { Broken } from "./broken-conjuncts.ts";

type Check = (terms: readonly Term[], limits: CheckLimits) => Promise<Answer>;

/** Proves the conjuncts of a machine-made invariant for all actions at once, one ground clause at a time. A query
 *  assumes the negated literals of one clause. So the solver gets no gates for the clauses themselves, through which
 *  all later queries would propagate.
 *
 *  Precondition: the solver's assertions only grow, so that a refuted cube stays refuted. */
export class ClauseProver {
  readonly #table: TermTable;
  readonly #check: Check;
  readonly #refuted = new Set<Term>();
  /** The unsat cores so far, by their first literal. Many clauses share the reason why they cannot fail. */
  readonly #cores = new Map<Term, (readonly Term[])[]>();
  /** The conjuncts that are clauses, and have not resisted an attempt. */
  readonly #promising: Set<Broken>;
  readonly #proved = new Set<Broken>();

  /** It is idle unless many of the conjuncts are clauses: a person's lemmas are faster action by action. And only our
   *  own solver, without integers, is fast on thousands of small queries. */
  constructor({ program, m }: Machine, solverName: string, all: readonly Broken[], check: Check) {
    const isFast = solverName === "talus-sat" && m.terms.integers.variables === 0;
    const clauses = all.filter(({ conjunct }) => isFast && isClause(program, conjunct.expr));
    this.#table = m.terms;
    this.#check = check;
    this.#promising = new Set(clauses.length < tuning.clauses.minConjuncts ? [] : clauses);
  }

  /** Whether the assertions imply that the conjunct evaluates to TRUE. False means that this is not known. */
  async proves(broken: Broken): Promise<boolean> {
    if (!this.#promising.delete(broken)) return this.#proved.has(broken);
    for (const cube of [broken.untrue, broken.error].flatMap((t) => disjuncts(this.#table, t))) {
      if (!this.#refuted.has(cube) && !(await this.#refutes(cube))) return false;
      this.#refuted.add(cube);
    }
    this.#proved.add(broken);
    return true;
  }

  async #refutes(cube: Term): Promise<boolean> {
    // An error is reached only if the earlier clauses hold. They are proved, so the query does without their gates.
    const literals = this.#literals(cube).filter((t) => !this.#refuted.has(not(t)));
    const isSubset = (core: readonly Term[]): boolean => core.every((t) => literals.includes(t));
    if (literals.some((t) => this.#cores.get(t)?.some(isSubset))) return true;
    const answer = await this.#check(literals, { conflicts: tuning.clauses.conflicts });
    if (answer.kind === "unsat" && answer.core.length > 0)
      this.#cores.getOrInsert(answer.core[0], []).push(answer.core);
    return answer.kind === "unsat";
  }

  /** Flattens nested conjunctions. */
  #literals(cube: Term): readonly Term[] {
    const table = this.#table;
    const isConjunction = (t: Term): boolean => (t & 1) === 0 && table.kind(t >> 1) === nodeKind.and;
    const reached = new Set([cube]);
    for (const t of reached) if (isConjunction(t)) reached.add(table.first(t >> 1)).add(table.second(t >> 1));
    return [...reached].filter((t) => !isConjunction(t));
  }
}

const hasQuantifier = reaches(({ kind }) => kind === "forall" || kind === "exists" || kind === "choose");

/** Whether the formula has no quantifier but a universal prefix. */
const isClause = (program: Program, e: Expr): boolean =>
  e.kind === "forall" ? isClause(program, e.body) : !hasQuantifier(program, e);
