import { remember } from "../../base/remember.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Problem } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { atomsIn, isInteger, type Value } from "../../core/value/index.ts";
import { EvaluationError, type Evaluator } from "../../semantics/evaluator/index.ts";
import type { Measure } from "./measures.ts";
import { limitingOperators, operandsOf } from "./operands.ts";

/** Returns, for each variable, the largest magnitude that the model may compare it with: a constant, or the initial
 *  value of a variable. Below it, a counter that a guard will stop looks like one that nothing stops. */
export function statedLimits(problem: Problem, evaluator: Evaluator, measures: readonly Measure[]): readonly number[] {
  const { program } = problem;
  const initial = program.variables.map(({ id }) => {
    const own = measures.filter(({ location }) => location.variable === id && !location.kinds.has("string"));
    return maxOf(own.map(({ start }) => start));
  });
  const magnitudeOf = remember((e: Argument): number => {
    if (e.kind === "literal") return largestIn(e.value);
    if (e.kind === "variable") return initial[e.variable];
    if (e.kind !== "builtin" || !["+", "*", "^"].includes(e.operator)) return 0;
    if (freeLocals(e).size > 0 || mentionedVariables(program, e).size > 0) return 0;
    try {
      return largestIn(evaluator.constant(e));
    } catch (error) {
      if (error instanceof EvaluationError) return 0;
      throw error;
    }
  });
  // a counter may count the elements of any collection
  const collections = measures.filter(({ location: { kinds } }) => !kinds.has("number") && !kinds.has("string"));
  const limits = program.variables.map(() => maxOf(collections.map(({ start }) => start)));
  for (const operands of operandsOf(problem, [...limitingOperators, "=", "#", "\\in", "\\notin"])) {
    const limit = maxOf(operands.map((e) => magnitudeOf(e)));
    for (const e of operands) if (e.kind === "variable") limits[e.variable] = Math.max(limits[e.variable], limit);
  }
  return limits;
}

const maxOf = (numbers: readonly number[]): number => numbers.reduce((a, b) => Math.max(a, b), 0);

const largestIn = (value: Value): number =>
  maxOf(atomsIn(value).map((atom) => (isInteger(atom) ? Math.abs(Number(atom)) : 0)));
