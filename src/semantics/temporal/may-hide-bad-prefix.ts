import { checksOf } from "../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { createEvaluator, EvaluationError } from "../evaluator/index.ts";
import { conclusionOf } from "./conclusion-of.ts";
import type { Formula } from "./formula.ts";
import { isMachineClosed } from "./is-machine-closed.ts";
import { NotCheckable } from "./quantifier-scopes.ts";
import { Translator } from "./translate.ts";

/** Returns the temporal properties that may have a bad prefix although no fair lasso within the constraints violates them. */
export function mayHideBadPrefix(problem: Problem): readonly NamedExpr[] {
  const { program, liveness, fairness } = problem;
  const isConstrained = checksOf(problem, "restriction").length > 0;
  const evaluator = createEvaluator(program);
  const translator = new Translator(program, evaluator);
  return liveness.filter(({ expr }) => {
    try {
      const conclusion = conclusionOf(program, expr);
      const mayBeCutOff = isConstrained && (conclusion !== null || fairness.length > 0);
      const negation = translator.translate(conclusion?.expr ?? expr, false);
      return isSettledFinitely(negation) && (mayBeCutOff || !isMachineClosed(problem, evaluator, expr));
    } catch (error) {
      if (error instanceof EvaluationError || error instanceof NotCheckable) return false;
      throw error;
    }
  });
}

/** Whether finitely many states can show that the formula holds. They never show that of `[]F`. */
function isSettledFinitely(f: Formula): boolean {
  switch (f.kind) {
    case "and":
      return f.items.every(isSettledFinitely);
    case "or":
      return f.items.some(isSettledFinitely);
    case "eventually":
      return isSettledFinitely(f.body);
    default:
      return f.kind === "true" || f.kind === "literal";
  }
}
