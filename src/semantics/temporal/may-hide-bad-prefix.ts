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
  const isConstrained = checksOf(problem, "restriction").length > 0;
  return select(problem, (negation, isClosed, hasPremises) => {
    const mayBeCutOff = isConstrained && (hasPremises || problem.fairness.length > 0);
    return isSettledFinitely(negation) && (mayBeCutOff || !isClosed());
  });
}

/** Returns the temporal properties, or their conclusions, whose counterexamples are exactly their bad prefixes. */
export function safetyAmong(problem: Problem): readonly NamedExpr[] {
  return select(problem, (negation, isClosed) => isAlwaysSettledFinitely(negation) && isClosed()).map((property) => ({
    ...property,
    expr: conclusionOf(problem.program, property.expr)?.expr ?? property.expr,
  }));
}

/** Returns the properties that pass a test of their negation, which is that of F for `Fairness => F`. */
function select(
  problem: Problem,
  test: (negation: Formula, isClosed: () => boolean, hasPremises: boolean) => boolean,
): readonly NamedExpr[] {
  const { program, liveness } = problem;
  const evaluator = createEvaluator(program);
  const translator = new Translator(program, evaluator);
  return liveness.filter(({ expr }) => {
    try {
      const conclusion = conclusionOf(program, expr);
      const negation = translator.translate(conclusion?.expr ?? expr, false);
      return test(negation, () => isMachineClosed(problem, evaluator, expr), conclusion !== null);
    } catch (error) {
      if (error instanceof EvaluationError || error instanceof NotCheckable) return false;
      throw error;
    }
  });
}

/** Whether every behaviour that satisfies the formula has a prefix that shows it. */
function isAlwaysSettledFinitely(f: Formula): boolean {
  if (f.kind === "and" || f.kind === "or") return f.items.every(isAlwaysSettledFinitely);
  return f.kind === "eventually" ? isAlwaysSettledFinitely(f.body) : isSettledFinitely(f);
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
