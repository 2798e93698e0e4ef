import type { Assignment } from "../../solver/term/assignment.ts";
import { invariant } from "../../base/invariant.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import type { Counterexample } from "../../semantics/verdict/verdict.ts";
import { abandonAfter, type Budget, tuning, workwatch } from "../../runtime/index.ts";
import type { Answer, Solver } from "../../solver/index.ts";
import { FALSE, not, type Term, type TermTable } from "../../solver/term/term-table.ts";
import type { Chain, ChainTarget } from "./chain.ts";
import { replayCandidate } from "./replay-candidate.ts";

/** A replayed counterexample, with the target and the model that it came from. */
export interface Hit {
  readonly verdict: Counterexample;
  readonly target: ChainTarget;
  readonly model: Assignment;
}

/** Searches a chain (see chain.ts) for counterexamples. The engine only looks for errors and proves no absence of them,
 *  so each query has a budget and may stay undecided. */
export class ChainQueries {
  readonly #problem: Problem;
  readonly #chain: Chain;
  readonly #terms: TermTable;
  readonly #solver: Solver;
  readonly #budget: Budget;
  /** The claims whose counterexamples the explicit evaluator did not confirm. They are not queried again. */
  readonly #dropped: Wrong[] = [];

  constructor(problem: Problem, chain: Chain, terms: TermTable, solver: Solver, budget: Budget) {
    this.#problem = problem;
    this.#chain = chain;
    this.#terms = terms;
    this.#solver = solver;
    this.#budget = budget;
  }

  /** Whether the explicit evaluator could not confirm some violation. */
  get hasUnconfirmed(): boolean {
    return this.#dropped.some(({ kind }) => kind === "violated");
  }

  /** Returns a counterexample for one of the targets, "none" if there is none, and "open" if `workSeconds` did not
   *  suffice. */
  async find(targets: readonly ChainTarget[], workSeconds: number): Promise<Hit | "none" | "open"> {
    for (;;) {
      const remaining = targets.filter(({ claim }) => !this.#dropped.some((other) => isSameClaim(claim, other)));
      const bad = this.#terms.any(remaining.map(({ term }) => term));
      if (bad === FALSE) return "none";
      // the turns after the last target are assumed to be skipped, which makes the query easier
      const laterTurns = this.#chain.turns.slice(Math.max(1, ...remaining.map(({ links }) => links)) - 1);
      const answer = await this.#check([...laterTurns.map(not), bad], workSeconds);
      if (answer.kind === "unknown") return "open";
      if (answer.kind === "unsat") {
        // later turns can always be skipped, so the target is impossible without the assumption too
        this.#solver.assert(not(bad));
        return "none";
      }
      const { model } = answer;
      const target = remaining.find(({ term }) => model.truth(term));
      invariant(target !== undefined, "a model of a disjunction satisfies one of its targets");
      const hit = this.#replay(target, model);
      if (hit !== null) return hit;
      this.#dropped.push(target.claim);
    }
  }

  /** Drops turns from a counterexample, in chunks of halving size. Unlike the explicit minimizer, the solver may choose
   *  new data for the remaining steps, such as those that keep a checksum. */
  async shorten(hit: Hit, workSeconds: number): Promise<Hit> {
    const secondsSpent = workwatch();
    const turns = this.#chain.turns.slice(0, Math.max(0, hit.target.links - 1));
    let { model } = hit;
    const takenTurns = (): readonly Term[] => turns.filter((turn) => model.truth(turn));
    const initialCount = takenTurns().length;
    for (let size = Math.max(1, initialCount >> 2); size > 0; size >>= 1)
      for (let at = takenTurns().length - size; at >= 0 && secondsSpent() < workSeconds; at -= size) {
        const kept = new Set(takenTurns().toSpliced(at, size));
        // ask for the same error with only the kept turns
        const skips = this.#chain.turns.filter((turn) => !kept.has(turn)).map(not);
        const limits = { budget: this.#budget, workSeconds: workSeconds / tuning.chained.shortening.queries };
        const answer = await this.#solver.check([...skips, hit.target.term], limits);
        if (answer.kind === "sat") model = answer.model;
        at = Math.min(at, takenTurns().length);
      }
    const shorter = takenTurns().length < initialCount ? this.#replay(hit.target, model) : null;
    return shorter !== null && shorter.verdict.trace.states.length < hit.verdict.trace.states.length ? shorter : hit;
  }

  async #check(assumptions: readonly Term[], workSeconds: number): Promise<Answer> {
    const answer = await this.#solver.check(assumptions, { budget: this.#budget, workSeconds });
    this.#budget.check(0);
    return answer;
  }

  /** Returns null if the explicit evaluator does not confirm the model within its budget. */
  #replay(target: ChainTarget, model: Assignment): Hit | null {
    const candidate = this.#chain.decode(target, model);
    const verdict = abandonAfter(tuning.integers.replay, () => replayCandidate(this.#problem, candidate));
    return verdict === undefined || verdict === null ? null : { verdict, target, model };
  }
}

const checkOf = (claim: Wrong): Check | null => (claim.kind === "deadlock" ? null : claim.check);

const isSameClaim = (a: Wrong, b: Wrong): boolean => a.kind === b.kind && checkOf(a) === checkOf(b);
