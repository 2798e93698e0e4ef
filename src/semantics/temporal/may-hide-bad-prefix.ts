import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { createEvaluator, EvaluationError } from "../evaluator/index.ts";
import { conclusionOf } from "./conclusion-of.ts";
import type { Formula } from "./formula.ts";
import { isMachineClosed } from "./is-machine-closed.ts";
import { NotCheckable } from "./quantifier-scopes.ts";
import { Translator } from "./translate.ts";

/** Returns the temporal properties that may hold although they have a bad prefix, because it has no fair continuation.
 *  `needsLasso`: a prefix is no counterexample even in a machine closed spec. */
export function mayHideBadPrefix(problem: Problem, needsLasso: boolean): readonly NamedExpr[] {
  const { program, liveness } = problem;
  const evaluator = createEvaluator(program);
  const translator = new Translator(program, evaluator);
  let isClosed: boolean | undefined;
  return liveness.filter(({ expr }) => {
    try {
      const conclusion = conclusionOf(program, expr);
      if (!isSettledFinitely(translator.translate(conclusion ?? expr, false))) return false;
      isClosed ??= isMachineClosed(problem, evaluator);
      return needsLasso || conclusion !== null || !isClosed;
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
