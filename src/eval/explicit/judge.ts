import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { printValue } from "../../core/value/print.ts";
import type { Value } from "../../core/value/value.ts";
import { evaluationDiagnostic } from "./catalogue.ts";
import { EvaluationError } from "./evaluation-error.ts";
import type { Evaluator } from "./evaluator.ts";

type State = readonly Value[];

/** Is told each check that is not as it should be: it is false, or has no value because of `error`. May throw, to end a
 *  search. */
export type Tell = (check: Check, error: EvaluationError | null) => void;

/** Whether a predicate is true of a state, or of the step from it to `next`; an error where it has no boolean value.
 *  `witnesses`: see `Evaluator.state`. */
export function truthOf(
  evaluator: Evaluator,
  { name, expr, span }: NamedExpr,
  state: State,
  next: State | null,
  witnesses?: readonly Value[],
): boolean | EvaluationError {
  try {
    const value =
      next === null ? evaluator.state(expr, state, witnesses) : evaluator.step(expr, state, next, witnesses);
    if (typeof value === "boolean") return value;
    return new EvaluationError(evaluationDiagnostic("E510", { operator: name, value: printValue(value) }, span));
  } catch (error) {
    if (error instanceof EvaluationError) return error;
    throw error;
  }
}

/** Judges states and steps by the checks of a problem, each kind in its order. */
export class Judge {
  readonly #evaluator: Evaluator;
  readonly #invariants: readonly Check[];
  readonly #initialProperties: readonly Check[];
  readonly #actionProperties: readonly Check[];
  readonly #constraints: readonly Check[];
  readonly #actionConstraints: readonly Check[];

  constructor(problem: Problem, evaluator: Evaluator) {
    this.#evaluator = evaluator;
    this.#invariants = checksOf(problem, "required", "state");
    this.#initialProperties = checksOf(problem, "required", "initial state");
    this.#actionProperties = checksOf(problem, "required", "step");
    this.#constraints = checksOf(problem, "restriction", "state");
    this.#actionConstraints = checksOf(problem, "restriction", "step");
  }

  /** Tells what is required of every state and is not so here. */
  state(state: State, tell: Tell): void {
    for (const check of this.#invariants) this.#require(check, state, null, tell);
  }

  /** The same for what is required of initial states besides. */
  initialState(state: State, tell: Tell): void {
    for (const check of this.#initialProperties) this.#require(check, state, null, tell);
  }

  /** The same for steps. */
  step(state: State, next: State, tell: Tell): void {
    for (const check of this.#actionProperties) this.#require(check, state, next, tell);
  }

  /** Whether a search may go on from a state: it is within all restrictions. Tells one that has no value. */
  allowsState(state: State, tell: Tell): boolean {
    return this.#constraints.every((check) => this.holds(check, state, null, tell));
  }

  /** Whether a search may go on from where a step leads. */
  allowsStep(state: State, next: State, tell: Tell): boolean {
    return this.#actionConstraints.every((check) => this.holds(check, state, next, tell));
  }

  /** Whether a check is true. Tells if it has no value. */
  holds(check: Check, state: State, next: State | null, tell: Tell): boolean {
    const truth = truthOf(this.#evaluator, check, state, next);
    if (typeof truth === "boolean") return truth;
    tell(check, truth);
    return false;
  }

  #require(check: Check, state: State, next: State | null, tell: Tell): void {
    const truth = truthOf(this.#evaluator, check, state, next);
    if (truth !== true) tell(check, truth === false ? null : truth);
  }
}
