import { call } from "../../core/ir/build.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { isInfiniteValue } from "../../semantics/evaluator/evaluation-error.ts";
import {
  createBeforeAssumptions,
  createLevelled,
  evaluationDiagnostic,
  isUnlistable,
} from "../../semantics/evaluator/index.ts";
import { NotLifted } from "../../../encodings/first-order/lifted.ts";
import { SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { createModelValues, wrongWith } from "../../semantics/verdict/check-assumptions.ts";
import { limitVerdict } from "../../semantics/verdict/limit-verdict.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Budget } from "../../runtime/index.ts";
import { quantifiedSolver } from "../../solver/index.ts";
import type { ResultCache } from "./result-cache.ts";

/** The verdict for the first ASSUME that is false or cannot be evaluated, and the ASSUMEs that remain undecided. */
export interface Assumptions {
  readonly wrong: Verdict | null;
  readonly unchecked: readonly NamedExpr[];
}

/** Whether the error says only that enumeration is impossible, so that Z3 may still decide the formula. */
const needsSolver = (d: Diagnostic): boolean => isUnlistable(d) || isInfiniteValue(d) || d.code === "E522";

/** Like `checkAssumptions`, but Z3 decides the conjuncts that cannot be enumerated. An induction does not depend on the
 *  unchecked ones: assumptions about configured constants are never its hypotheses. */
export async function decideAssumptions(problem: Problem, budget: Budget, cache?: ResultCache): Promise<Assumptions> {
  const { program, checkDeadlock } = problem;
  const { evaluator } = createBeforeAssumptions(program, { deadlock: checkDeadlock });
  createModelValues(program);
  const unchecked = new Set<NamedExpr>();
  for (const assumption of program.assumptions) {
    const { name, span } = assumption;
    const wholeError = wrongWith(assumption, evaluator);
    if (wholeError === null) continue;
    const conjuncts = needsSolver(wholeError) ? splitConjuncts(program, assumption) : [assumption];
    for (const { expr } of conjuncts) {
      const conjunct = { name, expr, span };
      let diagnostic = conjuncts.length === 1 ? wholeError : wrongWith(conjunct, evaluator);
      if (diagnostic !== null && needsSolver(diagnostic)) {
        const truth = await cachedTruthOf(conjunct, problem, budget, cache);
        if (truth === null) unchecked.add(assumption);
        diagnostic = truth === false ? evaluationDiagnostic("E534", { name }, span) : null;
      }
      // An undecided conjunct may guard a later one against an evaluation error, so then only FALSE (E534) counts.
      if (diagnostic === null || (unchecked.has(assumption) && diagnostic.code !== "E534")) continue;
      return { wrong: limitVerdict(diagnostic, -1) ?? { kind: "assumption", name, diagnostic }, unchecked: [] };
    }
  }
  return { wrong: null, unchecked: [...unchecked] };
}

/** Like `truthOf`, with a cache. FALSE is never cached, because a false assumption is a verdict. */
async function cachedTruthOf(
  formula: NamedExpr,
  problem: Problem,
  budget: Budget,
  cache: ResultCache | undefined,
): Promise<boolean | null> {
  const entry = cache?.entry<true | null>(["assumption"], [formula.expr]);
  const known = entry?.get();
  if (cache !== undefined && known !== undefined) {
    cache.isTrusted = true;
    return known;
  }
  const truth = await truthOf(formula, problem, budget);
  if (truth !== false && budget.spent() === null) entry?.set(truth);
  return truth;
}

/** Decides a formula with Z3. Returns null if Z3 proves neither the formula nor its negation. */
async function truthOf(formula: NamedExpr, problem: Problem, budget: Budget): Promise<boolean | null> {
  const solver = await quantifiedSolver(budget.signal);
  const { evaluator } = createLevelled(problem.program);
  const queries = new SizeQuestions(problem, [], evaluator, solver.refutes, () => budget.spent() !== null);
  try {
    if (await queries.holds(formula)) return true;
    return (await queries.holds({ ...formula, expr: call("~", formula.expr) })) ? false : null;
  } catch (error) {
    if (error instanceof NotLifted) return null;
    throw error;
  } finally {
    solver.dispose();
  }
}
