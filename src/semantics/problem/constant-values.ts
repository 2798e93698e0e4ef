import { remember } from "../../base/remember.ts";
import { Analysis } from "../evaluator/compile/analysis.ts";
import { createEvaluator, EvaluationError, type Evaluator } from "../evaluator/index.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { Profiler } from "../../core/profile/index.ts";
import type { Value } from "../../core/value/value.ts";

/** The default number of expressions that may be evaluated for one program in all. They take a few seconds. */
const defaultLimit = 20_000_000;

/**
 * Returns a function that evaluates constant expressions with the explicit evaluator. It gives null for an expression
 * that depends on the state or on random values, cannot be evaluated, or takes too long.
 */
export function constantValues(program: Program, limit = defaultLimit): (e: Expr) => Value | null {
  const analysis = new Analysis(program);
  const budget = new Budget(limit);
  let evaluator: Evaluator | null = null;
  const compute = (e: Expr): Value | null => {
    if (budget.isSpent() || !analysis.isConstant(e) || analysis.isImpure(e)) return null;
    evaluator ??= createEvaluator(program, { profiler: budget });
    try {
      return evaluator.constant(e);
    } catch (error) {
      if (error instanceof EvaluationError || error instanceof Spent) return null;
      throw error;
    }
  };
  return remember(compute, new WeakMap());
}

/** Thrown when a `Budget` runs out. */
export class Spent extends Error {}

/** Aborts the evaluation after a given number of expressions. It is a `Profiler` only because the evaluator calls
 *  `enter` for each expression; it measures nothing. */
export class Budget extends Profiler {
  #left: number;

  constructor(evaluations: number) {
    super(() => 0);
    this.#left = evaluations;
  }

  isSpent(): boolean {
    return this.#left <= 0;
  }

  override enter(): Profiler["root"] {
    if (--this.#left < 0) throw new Spent();
    return this.root;
  }

  override leave(): void {}
}
