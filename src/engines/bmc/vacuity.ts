import { tuning, workwatch } from "../../runtime/index.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import type { Answer } from "../../solver/solver.ts";
import type { Machine, StateSym, Step, Target } from "../../../encodings/tla/index.ts";
import { FALSE, type Term, TRUE } from "../../solver/term/term-table.ts";
import { engineDiagnostic } from "../../semantics/verdict/catalogue.ts";
import { holdsByShape } from "./holds-by-shape.ts";
import { noStates } from "../../semantics/verdict/no-states.ts";
import type { NoState } from "../../semantics/verdict/fact.ts";

/** Asks the solver of the search, under what it has asserted so far, for at most so many work seconds. */
export type Ask = (assumptions: readonly Term[], workSeconds: number) => Promise<Answer>;

/** Watches a search for signs that it could not have found anything: an Init without states, constraints that cut every
 *  behaviour off, invariants that nothing could violate. What is not decided within its budget is not reported. */
export class Vacuity {
  readonly #problem: Problem;
  readonly #machine: Machine;
  readonly #ask: Ask;
  readonly #worked = workwatch();
  readonly #idle: Set<string>;
  #spent = 0;
  #decided = true;
  /** Variables that had several possible values somewhere. */
  readonly #open = new Set<number>();
  #initial: "some" | "none" = "some";
  #expanded: "some" | "none" = "some";

  constructor(problem: Problem, machine: Machine, ask: Ask) {
    this.#problem = problem;
    this.#machine = machine;
    this.#ask = ask;
    this.#idle = new Set(checksOf(problem, "required", "state").map((invariant) => invariant.name));
  }

  /** A step was asserted, the initial states first; `targets` is what would be bad after it, and `pruned` says that
   *  each value in the state is one that some behaviour has. False if there is no initial state. */
  async reached(step: Step, targets: readonly Target[], initial: boolean, pruned: boolean): Promise<boolean> {
    if (initial && (step.taken === FALSE || (await this.#possible(TRUE)) === false)) {
      this.#initial = "none";
      return false;
    }
    this.#lookAt(step.state, targets, pruned);
    return true;
  }

  /** States after `k` steps are expanded where `expanded` holds. False if no initial state is. */
  async expanding(k: number, expanded: Term): Promise<boolean> {
    if (k === 0 && expanded !== TRUE && (await this.#possible(expanded)) === false) this.#expanded = "none";
    return this.#expanded === "some";
  }

  /** Returns the lack of states that the search has met, if any. */
  facts(): readonly NoState[] {
    const { init, next } = this.#problem;
    if (init === null || next === null) return [];
    if (this.#initial === "none") return [noStates(this.#problem, "initial")];
    return this.#expanded === "none" ? [noStates(this.#problem, "expanded")] : [];
  }

  /** The diagnostics for a search of `depth` steps that found no error. */
  findings(depth: number, complete: boolean): readonly Diagnostic[] {
    const { init, next } = this.#problem;
    if (init === null || next === null || this.facts().length > 0) return [];
    // Where a variable has one value only, as in a spec without choices, what folds says nothing.
    const idle = checksOf(this.#problem, "required", "state").filter(
      ({ name, expr }) =>
        this.#idle.has(name) && [...mentionedVariables(this.#problem.program, expr)].every((id) => this.#open.has(id)),
    );
    const names = [...new Set(idle.map((invariant) => invariant.name))];
    return idle.length === 0 ? [] : [engineDiagnostic("N604", { names, steps: complete ? null : depth }, idle[0].span)];
  }

  #lookAt(state: StateSym, targets: readonly Target[], pruned: boolean): void {
    state.forEach((value, id) => {
      if (pruned && value !== null && value.kind !== "ground") this.#open.add(id);
    });
    for (const { claim } of targets)
      if (claim.kind !== "deadlock" && claim.check !== null) this.#idle.delete(claim.check.name);
    for (const invariant of checksOf(this.#problem, "required", "state")) {
      if (this.#idle.has(invariant.name) && !holdsByShape(this.#machine, invariant, state))
        this.#idle.delete(invariant.name);
    }
  }

  /** Null where that is not known. */
  async #possible(t: Term): Promise<boolean | null> {
    const answer = await this.#query(t);
    return answer === null ? null : answer.kind === "sat";
  }

  async #query(t: Term): Promise<Answer | null> {
    const left = Math.max(tuning.vacuity.min, this.#worked() * tuning.vacuity.share) - this.#spent;
    if (left <= 0) this.#decided = false;
    if (!this.#decided) return null;
    const from = this.#worked();
    const answer = await this.#ask(t === TRUE ? [] : [t], left);
    this.#spent += this.#worked() - from;
    if (answer.kind !== "unknown") return answer;
    this.#decided = false;
    return null;
  }
}
