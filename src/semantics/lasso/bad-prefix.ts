// A *bad prefix* of a temporal formula is a finite behaviour whose continuations all violate it (Kupferman and Vardi,
// CAV'99). It is a counterexample if the spec allows one of them, as a machine closed spec does.
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { createLevelled, EvaluationError, type Levelled } from "../evaluator/index.ts";
import { confirmSteps, ReplayRefused, statesText, unconfirmed } from "../verdict/confirm.ts";
import type { Verdict } from "../verdict/verdict.ts";
import { NoMeaning, prefixEvaluator } from "./evaluate-lasso.ts";

/** Whether the states of the trace show that the formula is false, whatever follows them; null if it has no value there. */
export function isBadPrefix(
  { program }: Problem,
  { states }: Trace,
  formula: Expr,
  { evaluator, atLevel }: Levelled = createLevelled(program),
): boolean | null {
  try {
    const prefix = states.map(({ values }) => values);
    return prefixEvaluator(prefix, formula, program, evaluator, atLevel)() === false;
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof NoMeaning) return null;
    throw error;
  }
}

/** Returns the violation for a finite trace that a search says is a bad prefix, after the explicit evaluator has replayed
 *  it; `unknown` if it cannot tell. Throws `ReplayRefused` if it disagrees. The caller decides whether the trace has a
 *  fair continuation. */
export function confirmPrefix(problem: Problem, property: NamedExpr, trace: Trace): Verdict {
  const undecided = confirmSteps(problem, trace);
  if (undecided !== null) return undecided;
  const isBad = isBadPrefix(problem, trace, property.expr);
  if (isBad === null) return unconfirmed(trace, `${property.name} cannot be evaluated on it`);
  if (isBad) return { kind: "violated", of: "liveness", property: property.name, conjunct: null, trace };
  const reason = `a counterexample to ${property.name} is wrong: a continuation may satisfy the property`;
  throw new ReplayRefused(`${reason}\n${statesText(trace)}`, trace);
}

/** A lasso may need several rounds of its loop to show that it violates a nested formula. */
const maxRounds = 4;

/** Returns the violation by the shortest prefix of a lasso that is bad for one of the conjuncts; null if there is none. */
export function confirmPrefixOf(problem: Problem, conjuncts: readonly NamedExpr[], lasso: Trace): Verdict | null {
  const { variables, states, loop = states.length - 1, back = null } = lasso;
  const round = [{ ...states[loop], action: back }, ...states.slice(loop + 1)];
  const unrolled = [...states, ...Array.from({ length: maxRounds }, () => round).flat()];
  const prefix = (length: number): Trace => ({ variables, states: unrolled.slice(0, length) });
  const violated = conjuncts.find(({ expr }) => isBadPrefix(problem, prefix(unrolled.length), expr) === true);
  if (violated === undefined) return null;
  let [good, bad] = [0, unrolled.length];
  while (bad - good > 1) {
    const middle = (good + bad) >> 1;
    if (isBadPrefix(problem, prefix(middle), violated.expr) === true) bad = middle;
    else good = middle;
  }
  return confirmPrefix(problem, violated, prefix(bad));
}
