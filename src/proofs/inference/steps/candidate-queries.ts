// The solver queries that Houdini and lemma mining ask about candidate invariants. Each candidate is encoded once, for
// the initial, the current and the next state, and queries pass those terms as assumptions.
import { expressionKey } from "../../../core/ir/expression-key.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import type { Value } from "../../../core/value/index.ts";
import { decodeState } from "../../../../encodings/tla/index.ts";
import { type Budget, tuning } from "../../../runtime/index.ts";
import type { Answer, Solver } from "../../../solver/solver.ts";
import { FALSE, not, type Term } from "../../../solver/term/term-table.ts";
import type { Candidate } from "./candidate-encoder.ts";
import type { TypedSystem } from "./typed-system.ts";

/** The result of testing candidates in the initial states, or after one step. */
export interface Refutation {
  /** The candidates that are refuted, or that the solver cannot decide. */
  readonly broken: ReadonlySet<Candidate>;
  /** The states that refute them. Every inductive invariant that the candidates imply holds in these. */
  readonly states: readonly (readonly Value[])[];
}

/** The answer to one proof obligation. If it holds, `support` lists the assumed candidates in the unsat core. If it
 *  fails, `before` and `after` are the counterexample to induction, and `excludes` tells whether a candidate is false
 *  in `before`. `after` is null if the error is in `before` or in Next. */
export type Outcome =
  | { readonly kind: "holds"; readonly support: readonly Candidate[] }
  | {
      readonly kind: "fails";
      readonly before: readonly Value[];
      readonly after: readonly Value[] | null;
      readonly excludes: (candidate: Candidate) => boolean;
    }
  | { readonly kind: "unknown" };

/** The queries of Houdini on one system and one incremental solver. */
export class CandidateQueries {
  readonly typed: TypedSystem;
  readonly #solver: Solver;
  readonly #budget: Budget;
  readonly #querySeconds: number | undefined;

  constructor(typed: TypedSystem, solver: Solver, budget: Budget, querySeconds?: number) {
    this.typed = typed;
    this.#solver = solver;
    this.#budget = budget;
    this.#querySeconds = querySeconds;
  }

  /** Returns the candidates for those of the expressions that can be encoded within their budget. */
  candidates(exprs: readonly Expr[]): readonly Candidate[] {
    return exprs.flatMap((expr) => this.typed.encoder.encode(expr) ?? []);
  }

  /** One round of Houdini: finds the candidates that fail initially, or else after a step from all of them. The type
   *  invariant is a candidate too, unless all its conjuncts are. */
  async refute(candidates: readonly Candidate[]): Promise<Refutation> {
    const { system, type, types } = this.typed;
    const keys = new Set(candidates.map(({ expr }) => expressionKey(expr)));
    const all = types.every((conjunct) => keys.has(expressionKey(conjunct))) ? candidates : [type, ...candidates];
    const initially = await this.#refuteIn("initial", [], all);
    if (initially.broken.size > 0) return initially;
    return this.#refuteIn("next", [system.machine.m.terms.all(candidates.map((candidate) => candidate.current))], all);
  }

  /** Whether no error occurs initially, in a state of the candidates, or in a step from one. */
  async isSafe(candidates: readonly Candidate[]): Promise<boolean> {
    const { bad, badInitially } = this.typed.system;
    for (const query of [[badInitially], [bad, ...candidates.map((candidate) => candidate.current)]])
      if ((await this.check(query)).kind !== "unsat") return false;
    return true;
  }

  /** Decides whether a step from the assumed candidates preserves the goal; without a goal, whether they exclude errors. */
  async attempt(goal: Candidate | null, assumed: readonly Candidate[], workSeconds?: number): Promise<Outcome> {
    const { machine, current, next, bad } = this.typed.system;
    const negated = goal === null ? [bad] : [next.when, not(goal.next)];
    const answer = await this.check([...negated, ...assumed.map((candidate) => candidate.current)], workSeconds);
    if (answer.kind === "unknown") return { kind: "unknown" };
    if (answer.kind === "unsat")
      return { kind: "holds", support: assumed.filter((candidate) => answer.core.includes(candidate.current)) };
    const { model } = answer;
    return {
      kind: "fails",
      before: decodeState(machine.m, current.state, null, model).values,
      after: goal === null ? null : decodeState(machine.m, next.state, null, model).values,
      excludes: (candidate) => !model.truth(candidate.current),
    };
  }

  /** Returns the initial states that refute some of the candidates. */
  refuteInitially(candidates: readonly Candidate[]): Promise<Refutation> {
    return this.#refuteIn("initial", [], candidates);
  }

  /** Returns the largest subset that every step preserves, whether or not it preserves the type invariant. */
  async preserved(candidates: readonly Candidate[]): Promise<readonly Candidate[]> {
    const { terms } = this.typed.system.machine.m;
    const allHold = terms.all(candidates.map(({ current }) => current));
    const { broken } = await this.#refuteIn("next", [allHold], candidates);
    return broken.size === 0 ? candidates : this.preserved(candidates.filter((candidate) => !broken.has(candidate)));
  }

  /** Finds all candidates that can be false in the initial or the next state, under the assumptions. It queries them as
   *  one group until no model is left, and one by one if the solver cannot decide the group. */
  async #refuteIn(
    at: "initial" | "next",
    assumed: readonly Term[],
    candidates: readonly Candidate[],
  ): Promise<Refutation> {
    const { m } = this.typed.system.machine;
    const { state, when } = this.typed.system[at];
    const broken = new Set<Candidate>();
    const states: (readonly Value[])[] = [];
    const groups = [candidates];
    for (let group = groups.pop(); group !== undefined; group = groups.pop()) {
      const open = group.filter((candidate) => !broken.has(candidate));
      const query = [when, ...assumed, not(m.terms.all(open.map((candidate) => candidate[at])))];
      const answer = await this.check(query, open.length > 1 ? tuning.integerProofs.groupQuery : undefined);
      if (answer.kind === "sat") {
        for (const candidate of candidates) if (!answer.model.truth(candidate[at])) broken.add(candidate);
        states.push(decodeState(m, state, null, answer.model).values);
        groups.push(open);
      } else if (answer.kind === "unknown") {
        if (open.length === 1 || this.#budget.spent() !== null) for (const candidate of open) broken.add(candidate);
        else groups.push(...open.map((candidate) => [candidate]));
      }
    }
    return { broken, states };
  }

  /** Returns an irredundant subset that is inductive and excludes all errors; null if the candidates do not. Later ones
   *  are dropped first. */
  async minimalProof(candidates: readonly Candidate[]): Promise<readonly Candidate[] | null> {
    let kept = await this.#support(candidates);
    for (const candidate of kept?.toReversed() ?? [])
      if (kept?.includes(candidate) === true)
        kept = (await this.#support(kept.filter((other) => other !== candidate))) ?? kept;
    return kept;
  }

  /** Returns the candidates that a proof needs, by following unsat cores backwards from the errors. Returns null if the
   *  candidates are not a proof. */
  async #support(candidates: readonly Candidate[]): Promise<readonly Candidate[] | null> {
    const { next, bad } = this.typed.system;
    const needed = new Set<Candidate>();
    const goals = [[bad], [next.when, not(this.typed.type.next)]];
    // each needed candidate appends its own preservation as a further goal
    for (const goal of goals) {
      // cores are not minimal, so the candidates are offered in growing prefixes, which puts the simple ones first
      for (let prefixLength = 0; ; prefixLength = 4 * prefixLength + 8) {
        const offered = candidates.filter((candidate, i) => i < prefixLength || needed.has(candidate));
        const answer = await this.check([...goal, ...offered.map((candidate) => candidate.current)]);
        if (answer.kind !== "unsat" && offered.length === candidates.length) return null;
        if (answer.kind !== "unsat") continue;
        const newlyNeeded = offered.filter((one) => !needed.has(one) && answer.core.includes(one.current));
        for (const candidate of newlyNeeded) {
          needed.add(candidate);
          goals.push([next.when, not(candidate.next)]);
        }
        break;
      }
    }
    return candidates.filter((candidate) => needed.has(candidate));
  }

  /** Returns the candidates without those that earlier ones imply. */
  async irredundant(candidates: readonly Candidate[]): Promise<readonly Candidate[]> {
    const kept: Candidate[] = [];
    for (const candidate of candidates) {
      const earlier = kept.map(({ current }) => current);
      const query = [this.typed.system.current.when, ...earlier, not(candidate.current)];
      if ((await this.check(query)).kind !== "unsat") kept.push(candidate);
    }
    return kept;
  }

  /** Asks whether these terms can hold together. */
  async check(assumptions: readonly Term[], workSeconds = this.#querySeconds): Promise<Answer> {
    if (assumptions.includes(FALSE)) return { kind: "unsat", core: [FALSE] };
    if (this.#budget.signal.aborted) return { kind: "unknown", reason: "interrupted" };
    return this.#solver.check(assumptions, { budget: this.#budget, workSeconds });
  }
}
