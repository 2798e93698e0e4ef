import { remember } from "../../../base/remember.ts";
import type { NamedExpr, Problem } from "../../../core/ir/ir.ts";
import { createLevelled, type Evaluator } from "../../../semantics/evaluator/index.ts";
import type { Formula } from "../../../semantics/temporal/formula.ts";
import { requireConstantRegisters } from "../../../semantics/temporal/require-constant-registers.ts";
import { Translator } from "../../../semantics/temporal/translate.ts";

/** The temporal formulas of a problem, each translated once. A translation that fails throws at every call: NotCheckable
 *  or EvaluationError. */
export class LivenessFormulas {
  /** It has no level, and so serves only constants and expressions without effects. */
  readonly evaluator: Evaluator;
  readonly translator: Translator;
  readonly problem: Problem;
  #fairness: Formula | null = null;

  constructor(problem: Problem, seed: number) {
    this.problem = problem;
    this.evaluator = createLevelled(problem.program, { seed }).evaluator;
    this.translator = new Translator(problem.program, this.evaluator, problem.next);
  }

  fairness(): Formula {
    const { translator } = this;
    this.#fairness ??= translator.table.and(this.problem.fairness.map((f) => translator.translate(f, true)));
    return this.#fairness;
  }

  /** Returns the formula of the fair behaviours that violate the property. */
  readonly violationOf = remember(({ expr }: NamedExpr): Formula => {
    requireConstantRegisters(this.problem.program, expr);
    return this.translator.table.and([this.fairness(), this.translator.translate(expr, false)]);
  });
}
