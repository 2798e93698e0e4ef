import type { Expr } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/index.ts";
import { decodeState } from "../../eval/symbolic/index.ts";
import { type Budget, tuning } from "../../runtime/index.ts";
import type { Answer, Solver } from "../../solver/solver.ts";
import { FALSE, not, type Term } from "../../solver/term/term-table.ts";
import type { IntegerSystem } from "../../transforms/integers/integer-system.ts";

/** A state predicate, with the conditions that it holds in each of the three states of a system. */
export interface Candidate {
  readonly expr: Expr;
  readonly initial: Term;
  readonly current: Term;
  readonly next: Term;
}

export interface Refutation {
  /** The candidates that are refuted, or that the solver cannot decide. */
  readonly broken: ReadonlySet<Candidate>;
  /** The states that refute them. Every inductive invariant that the candidates imply holds in these. */
  readonly states: readonly (readonly Value[])[];
}

/** The queries of Houdini on one incremental solver. `type` is the type invariant of the system. */
export class CandidateQueries {
  readonly system: IntegerSystem;
  readonly type: Candidate;
  readonly #solver: Solver;
  readonly #budget: Budget;

  constructor(system: IntegerSystem, type: Candidate, solver: Solver, budget: Budget) {
    this.system = system;
    this.type = type;
    this.#solver = solver;
    this.#budget = budget;
  }

  /** One round of Houdini: finds the candidates that fail initially, or else after a step from all of them. */
  async refute(candidates: readonly Candidate[]): Promise<Refutation> {
    const initially = await this.#refuteIn("initial", [], [this.type, ...candidates]);
    if (initially.broken.size > 0) return initially;
    return this.#refuteIn(
      "next",
      [this.system.machine.m.terms.all(candidates.map((c) => c.current))],
      [this.type, ...candidates],
    );
  }

  async #refuteIn(
    at: "initial" | "next",
    assumed: readonly Term[],
    candidates: readonly Candidate[],
  ): Promise<Refutation> {
    const { m } = this.system.machine;
    const { state, when } = this.system[at];
    const broken = new Set<Candidate>();
    const states: (readonly Value[])[] = [];
    const groups = [candidates];
    for (let group = groups.pop(); group !== undefined; group = groups.pop()) {
      const open = group.filter((c) => !broken.has(c));
      const answer = await this.#check([when, ...assumed, not(m.terms.all(open.map((c) => c[at])))], open.length > 1);
      if (answer.kind === "sat") {
        for (const c of candidates) if (!answer.model.truth(c[at])) broken.add(c);
        states.push(decodeState(m, state, null, answer.model).values);
        groups.push(open);
      } else if (answer.kind === "unknown") {
        if (open.length === 1 || this.#budget.signal.aborted) for (const c of open) broken.add(c);
        else groups.push(...open.map((c) => [c]));
      }
    }
    return { broken, states };
  }

  /** Returns an irredundant subset that is inductive and excludes all errors; null if the candidates do not. Later ones
   *  are dropped first. */
  async minimalProof(candidates: readonly Candidate[]): Promise<readonly Candidate[] | null> {
    let kept = await this.#support(candidates);
    for (const candidate of kept?.toReversed() ?? [])
      if (kept?.includes(candidate) === true) kept = (await this.#support(kept.filter((c) => c !== candidate))) ?? kept;
    return kept;
  }

  /** Follows unsat cores from the errors to the candidates that a proof needs. */
  async #support(candidates: readonly Candidate[]): Promise<readonly Candidate[] | null> {
    const { next, bad } = this.system;
    const needed = new Set<Candidate>();
    const goals = [[bad], [next.when, not(this.type.next)]];
    for (const goal of goals) {
      // cores are not minimal, so simple candidates get the first chance
      for (let count = 0; ; count = 4 * count + 8) {
        const offered = candidates.filter((c, i) => i < count || needed.has(c));
        const answer = await this.#check([...goal, ...offered.map((c) => c.current)]);
        if (answer.kind !== "unsat" && offered.length === candidates.length) return null;
        if (answer.kind !== "unsat") continue;
        for (const c of offered.filter((one) => !needed.has(one) && answer.core.includes(one.current))) {
          needed.add(c);
          goals.push([next.when, not(c.next)]);
        }
        break;
      }
    }
    return candidates.filter((c) => needed.has(c));
  }

  /** Returns the candidates without those that earlier ones imply. */
  async irredundant(candidates: readonly Candidate[]): Promise<readonly Candidate[]> {
    const kept: Candidate[] = [];
    for (const candidate of candidates) {
      const query = [this.system.current.when, ...kept.map((c) => c.current), not(candidate.current)];
      if ((await this.#check(query)).kind !== "unsat") kept.push(candidate);
    }
    return kept;
  }

  async #check(assumptions: readonly Term[], isGroup = false): Promise<Answer> {
    const workSeconds = tuning.integerProofs[isGroup ? "groupQuery" : "query"];
    if (assumptions.includes(FALSE)) return { kind: "unsat", core: [FALSE] };
    if (this.#budget.signal.aborted) return { kind: "unknown", reason: "interrupted" };
    return this.#solver.check(assumptions, { budget: this.#budget, workSeconds });
  }
}
