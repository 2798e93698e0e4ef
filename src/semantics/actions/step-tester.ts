import { noSpan } from "../../base/span.ts";
import type { Expr, Program, VariableId } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/index.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { createLevelled, EvaluationError, isUnlistable, type Levelled } from "../evaluator/index.ts";

/** The two states of a step, each followed by the values of the slots. */
export interface SlottedStep {
  readonly before: Value[];
  readonly after: Value[];
  /** `TLCGet("level")` in the first state. */
  readonly level: number;
  /** Candidates for a choice from a set that is too large to enumerate. */
  readonly witnesses: () => readonly Value[];
}

/** Evaluates the closed formulas of a tree of actions over a step, at a bounded cost. It never throws for an error of
 *  the spec. */
export class StepTester {
  /** The number of results so far that may have missed a value. */
  failures = 0;
  readonly #levelled: Levelled;
  /** Tests and sets that have once been too large to enumerate. */
  readonly #tooLarge = new Set<Expr>();
  /** Tests that were cheap in one step. From then on, only the budget of the caller limits them. */
  readonly #cheap = new Set<Expr>();

  constructor(program: Program, slotCount: number) {
    const { variables } = program;
    const slots = Array.from({ length: slotCount }, (_, i) => ({
      id: (variables.length + i) as VariableId, // ids are indices
      name: `slot ${i}`,
      span: noSpan,
    }));
    const enumerationSeconds = tuning.budgets.stepChoice;
    this.#levelled = createLevelled({ ...program, variables: [...variables, ...slots] }, { enumerationSeconds });
  }

  /** Returns the elements of a small set; null if it is undefined or large. */
  elements(set: Expr, step: SlottedStep): readonly Value[] | null {
    const elements = this.#tooLarge.has(set) ? null : this.allElements(set, step);
    if (elements === null || elements.length <= tuning.integers.maxNarrow) return elements;
    this.#tooLarge.add(set);
    return null;
  }

  /** Returns the elements of a set; null if it is undefined or cannot be enumerated. */
  allElements(set: Expr, step: SlottedStep): readonly Value[] | null {
    const value = this.value(set, step);
    return typeof value === "object" && value?.kind === "set" ? value.elements : null;
  }

  /**
   * Evaluates an expression over a step; null if it is undefined. Witnesses cost more than most tests, so they are
   * collected only for an expression that has needed them before.
   */
  value(expr: Expr, step: SlottedStep): Value | null {
    const { evaluator, atLevel } = this.#levelled;
    const { before, after } = step;
    const needsWitnesses = this.#tooLarge.has(expr);
    atLevel(step.level);
    try {
      if (needsWitnesses) return evaluator.step(expr, before, after, step.witnesses());
      if (this.#cheap.has(expr)) return evaluator.step(expr, before, after);
      const result = abandonAfter(tuning.budgets.stepChoice, () => evaluator.step(expr, before, after));
      if (result !== undefined) {
        this.#cheap.add(expr);
        return result;
      }
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      if (needsWitnesses || !isUnlistable(error.diagnostic)) {
        this.failures++;
        return null;
      }
    }
    this.#tooLarge.add(expr);
    return this.value(expr, step);
  }
}
