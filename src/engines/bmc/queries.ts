import { OrderMatters, type Step, type Target } from "../../../encodings/tla/index.ts";
import { differs } from "../../../encodings/unrolling/differs.ts";
import { isAboutUndefined } from "../../semantics/verdict/error-verdict.ts";
import { evidenceOf } from "../../semantics/verdict/evidence.ts";
import type { CheckOptions } from "../../semantics/verdict/report.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import type { Answer, Solver } from "../../solver/solver.ts";
import type { Assignment } from "../../solver/term/assignment.ts";
import { FALSE, not, type Term } from "../../solver/term/term-table.ts";
import type { BoundedLiveness } from "./bounded-liveness.ts";
import type { PossibleSearch, Witness } from "./possible.ts";
import { raiseLimits } from "./raise-limits.ts";
import { SearchOver, type SearchResult } from "./search-result.ts";
import { enabledAction, exchanges, possibility, repetition } from "./subject.ts";
import { replayModel, TargetSearch, type Unrolling, witnessedStates } from "./target-search.ts";

/** The search for which the queries are made. */
export interface QueryContext {
  readonly unrolling: Unrolling;
  readonly result: SearchResult;
  readonly options: CheckOptions;
  readonly solver: Solver;
  /** Like `Unrolling.check`, without the search for lemmas. */
  readonly check: Unrolling["check"];
  /** Concludes a search in which no behaviour has more than `depth` steps. */
  readonly onExhausted: (depth: number) => void;
}

/** The solver queries about the last depth of an unrolling. Each method records its counterexamples in the result, and
 *  throws `SearchOver` if those are enough, if the solver gives up, or if no behaviour is this long. */
export class Queries {
  readonly #cx: QueryContext;

  constructor(context: QueryContext) {
    this.#cx = context;
  }

  /** Finds counterexamples after `k` steps until there are none; `blocked` excludes those that are known. `following` is
   *  the step out of the last state, if the targets refer to it. */
  async findErrors(k: number, targets: readonly Target[], blocked: Term[], following: Step | null): Promise<void> {
    const { unrolling, result, options } = this.#cx;
    const { machine, steps } = unrolling;
    const [skipped, others] = [true, undefined].map((isSkipped) => targets.filter((t) => t.isSkipped === isSkipped));
    const isFree = machine.freeChoices !== null;
    if (!isFree) await this.#findSkipped(k, skipped, following);
    const search = new TargetSearch(unrolling, isFree ? targets : others, following);
    for (;;) {
      const found = await search.next(blocked);
      if (found.kind === "unknown") this.#stop(found);
      if (found.kind !== "counterexample")
        return found.kind === "empty" || this.#ends ? this.#noBehaviour(k) : this.#settleDoubts();
      if (this.#goesOn(found.verdict, found.isShortest)) continue;
      result.isShortest &&= found.isShortest;
      result.addError(k, found.verdict);
      this.#endIfEnough();
      const states = steps.map((s) => s.state);
      blocked.push(differs(machine, options.view, states, found.trace));
    }
  }

  /** Finds lassos and bad prefixes that end with the last step. `allowed`: the constraints hold there. */
  async findLassos(liveness: BoundedLiveness, allowed: Term): Promise<void> {
    const { unrolling, result, check } = this.#cx;
    const unrolled = {
      states: unrolling.steps.map((s) => s.state),
      allowed,
      check: (query: readonly Term[], workSeconds?: number) => check(query, repetition, workSeconds),
      decode: (model: Assignment) => witnessedStates(unrolling, model),
    };
    for (;;) {
      const found = await liveness.look(unrolled);
      if (found === null) return this.#settleDoubts();
      if (found.kind === "unknown" && !("depth" in found)) this.#stop(found);
      if (found.kind === "violated") result.verdicts.push(found);
      this.#endIfEnough();
    }
  }

  /** Finds behaviours of the current length that make a predicate of _POSSIBLE true. */
  async findWitnesses(possible: PossibleSearch, wanted: readonly Witness[]): Promise<void> {
    for (const { property, target } of wanted) {
      const answer = await this.#cx.check([target.term], possibility);
      if (answer.kind === "unknown") this.#stop(answer);
      const found = answer.kind === "sat" ? replayModel(this.#cx.unrolling, target, answer.model, null) : null;
      if (found?.kind === "violated") possible.found(property);
      else if (found?.kind === "unknown") this.#stop(found);
    }
  }

  /** Whether some behaviour can take the step from a last state in which `allowed` holds. */
  async isEnabled({ taken }: Step, allowed: Term): Promise<boolean> {
    const answer = taken === FALSE ? null : await this.#cx.check([allowed, taken], enabledAction);
    if (answer?.kind === "unknown") this.#stop(answer);
    return answer?.kind === "sat";
  }

  /** Looks for the first undefined value, past which the search goes on. */
  async #findSkipped(k: number, targets: readonly Target[], following: Step | null): Promise<void> {
    const { unrolling, result } = this.#cx;
    if (targets.length === 0 || result.skipped !== null) return;
    const found = await new TargetSearch(unrolling, targets, following).next([]);
    if (found.kind === "unknown") this.#stop(found);
    if (found.kind !== "counterexample") return;
    if (isAboutUndefined(found.verdict)) result.skipped = found.verdict;
    else result.addError(k, found.verdict);
    if (result.skipped === null) throw new SearchOver();
  }

  /** Makes sure that the values which were exchanged so far may be. Throws `OrderMatters` if not. */
  async #settleDoubts(): Promise<void> {
    const { machine, assertions } = this.#cx.unrolling;
    const doubts = machine.doubts.splice(0);
    const matters = machine.m.terms.any(doubts.map(({ when }) => when));
    if (matters === FALSE) return;
    const answer = await this.#cx.check([matters], exchanges);
    if (answer.kind === "unknown") this.#stop(answer);
    if (answer.kind === "sat") throw new OrderMatters([...new Set(doubts.flatMap((d) => d.exchanges))]);
    assertions.assert(not(matters));
  }

  /** Whether the search goes on without the check that this counterexample violates. */
  #goesOn(verdict: Verdict, isShortest: boolean): boolean {
    const { result, options, solver } = this.#cx;
    if (verdict.kind !== "violated") return false;
    const found = { ...evidenceOf([verdict]), engine: "bmc", solver: solver.name, details: { isShortest } };
    if (options.goesOn?.(found) !== true) return false;
    result.open.dropViolated(verdict.property);
    return true;
  }

  /** Whether `OpenChecks` ends the search, or a search with higher limits may decide a check that is open. */
  get #ends(): boolean {
    const { unrolling, result, options } = this.#cx;
    const { open, verdicts } = result;
    const restarts = !open.isEmpty && verdicts.length === 0 && raiseLimits(unrolling.machine, options) !== null;
    return restarts || open.endsSearch;
  }

  /** Reports the counterexamples so far, so that they survive a later limit. Ends the search if no more are wanted. */
  #endIfEnough(): void {
    const { unrolling, result, options } = this.#cx;
    const { verdicts, warnings, depth } = result;
    const stats = { solverSeconds: 0, terms: unrolling.machine.m.terms.size };
    const { onFound, solver, maxErrors } = options;
    if (verdicts.length > 0)
      onFound?.({ ...result.evidence(), warnings, depth, stats, engine: "bmc", solver, details: {} });
    if (verdicts.length >= maxErrors) throw new SearchOver();
  }

  /** The behaviours asserted so far contradict each other without anything bad: none has `k` steps. Also ends a search
   *  that `OpenChecks` ends. */
  #noBehaviour(k: number): never {
    this.#cx.onExhausted(Math.max(0, k - 1));
    throw new SearchOver();
  }

  #stop(answer: Extract<Answer, { kind: "unknown" }>): never {
    this.#cx.result.addLimit(answer);
    throw new SearchOver();
  }
}
