// Evaluates the invariants, properties and constraints of a problem on concrete states.
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { printValue } from "../../core/value/print.ts";
import type { Value } from "../../core/value/value.ts";
import { evaluationDiagnostic } from "./catalogue.ts";
import { EvaluationError } from "./evaluation-error.ts";
import type { Evaluator } from "./evaluator.ts";

type State = readonly Value[];

/**
 * Called with each failing check: it is false, or cannot be evaluated because of `error`. It may throw to end a search.
 */
export type Tell = (check: Check, error: EvaluationError | null) => void;

/**
 * Evaluates a predicate in a state, or over the step from it to `next`. Returns an error if it has no Boolean value.
 * For `witnesses`, see `Evaluator.state`.
 */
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

/** Evaluates the checks of a problem on states and steps, each kind in its declared order. */
export class Judge {
  readonly #evaluator: Evaluator;
  #invariants: readonly Check[];
  #initialProperties: readonly Check[];
  #actionProperties: readonly Check[];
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

  /** The invariants that are still evaluated. */
  get invariants(): readonly Check[] {
    return this.#invariants;
  }

  /** Stops evaluating the invariants and properties of this name. */
  drop(name: string): void {
    const others = (checks: readonly Check[]): readonly Check[] => checks.filter((check) => check.name !== name);
    this.#invariants = others(this.#invariants);
    this.#initialProperties = others(this.#initialProperties);
    this.#actionProperties = others(this.#actionProperties);
  }

  /** Reports the invariants that fail in a state. */
  state(state: State, onFailure: Tell): void {
    for (const check of this.#invariants) this.#require(check, state, null, onFailure);
  }

  /** Reports the properties of initial states that fail in a state. */
  initialState(state: State, onFailure: Tell): void {
    for (const check of this.#initialProperties) this.#require(check, state, null, onFailure);
  }

  /** Reports the action properties that fail on a step. */
  step(state: State, next: State, onFailure: Tell): void {
    for (const check of this.#actionProperties) this.#require(check, state, next, onFailure);
  }

  /** Whether a state satisfies all constraints. Reports a constraint that cannot be evaluated. */
  allowsState(state: State, onFailure: Tell): boolean {
    for (const check of this.#constraints) if (!this.holds(check, state, null, onFailure)) return false;
    return true;
  }

  /** Whether a step satisfies all action constraints. Reports a constraint that cannot be evaluated. */
  allowsStep(state: State, next: State, onFailure: Tell): boolean {
    for (const check of this.#actionConstraints) if (!this.holds(check, state, next, onFailure)) return false;
    return true;
  }

  /** Whether a check is true. Reports it if it cannot be evaluated. */
  holds(check: Check, state: State, next: State | null, onFailure: Tell): boolean {
    const truth = truthOf(this.#evaluator, check, state, next);
    if (typeof truth === "boolean") return truth;
    onFailure(check, truth);
    return false;
  }

  #require(check: Check, state: State, next: State | null, onFailure: Tell): void {
    const truth = truthOf(this.#evaluator, check, state, next);
    if (truth !== true) onFailure(check, truth === false ? null : truth);
  }
}
