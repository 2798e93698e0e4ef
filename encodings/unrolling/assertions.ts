import { uses } from "../../src/runtime/index.ts";
import { role } from "../../src/solver/cnf.ts";
import type { SatOptions } from "../../src/solver/sat-solver.ts";
import type { Solver } from "../../src/solver/solver.ts";
import { type Machine, type Step, pruneState, withState } from "../tla/index.ts";
import type { Term } from "../../src/solver/term/term-table.ts";
import { Feasibility } from "./feasibility.ts";
import { choiceLemmas } from "./choice-lemmas.ts";
import { StepWindow } from "./step-window.ts";

/** What is asserted for good to a solver. The evaluator of the machine learns of it, and leaves out what cannot be the
 *  case any more: so whatever it makes from then on means something only together with these assertions.
 *  Precondition: assertions are never retracted, and every term of this machine goes to this solver. Queries about a
 *  shorter prefix must be asked before a step is asserted, because the step excludes behaviours that end earlier. */
export class Assertions {
  readonly #machine: Machine;
  readonly #solver: Solver;
  readonly #feasibility: Feasibility;
  readonly #window: StepWindow;

  /** `options`: those that `solver` was created with. */
  constructor(machine: Machine, solver: Solver, options: SatOptions = {}) {
    this.#machine = machine;
    this.#solver = solver;
    this.#feasibility = new Feasibility(machine.m.terms, options);
    this.#window = new StepWindow(machine.m.terms);
    if (!uses("pruning")) return;
    machine.feasible = (conditions, matters) => this.#feasibility.feasible(conditions, matters);
    machine.example = (conditions) => this.#feasibility.example(conditions);
  }

  assert(...list: readonly Term[]): void {
    for (const t of list) {
      this.#solver.assert(t);
      this.#feasibility.assert(t);
      this.#window.assert(t);
    }
  }

  /** Adds a consequence of the assertions. The feasibility solver gets it only if it may follow by arithmetic, which that
   *  solver lacks: each of its models would have to evaluate the lemma. */
  addLemma(t: Term): void {
    this.#solver.assert(t);
    this.#window.assert(t);
    if (this.#hasIntegers) this.#feasibility.assert(t);
  }

  /** True only if the last steps alone exclude `t`. `topic` names the same query at every depth. */
  refutesLocally(t: Term, topic: string): boolean {
    return !this.#hasIntegers && this.#window.refutes(t, topic);
  }

  /** Asserts that a step is taken, whose inputs are asserted and whose evaluation errors are excluded. Returns the step,
   *  with the state that pruning leaves. */
  take(step: Step, prunes = true): Step {
    this.#feasibility.extendModels(step);
    this.assert(step.taken);
    const state = prunes ? pruneState(this.#machine, step.state) : step.state;
    this.#window.advance();
    for (const lemma of prunes ? choiceLemmas(this.#machine.m.terms, state) : []) {
      this.#solver.assert(lemma);
      this.#feasibility.assert(lemma, role.lemma);
      this.#window.assert(lemma);
    }
    return withState(step, state);
  }

  get #hasIntegers(): boolean {
    return this.#machine.m.terms.integers.variables > 0;
  }
}
