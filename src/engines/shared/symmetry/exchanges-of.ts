import { noSpan } from "../../../base/span.ts";
import { Asymmetry, createEvaluator, EvaluationError, type Interchange } from "../../../semantics/evaluator/index.ts";
import type { Check, Problem } from "../../../core/ir/ir.ts";
import type { Exchange } from "../../../../encodings/tla/index.ts";
import type { ModelValue, Value } from "../../../core/value/value.ts";
import { asymmetricConstant } from "./asymmetric-constant.ts";
import { interchangeOf } from "./group-interchange.ts";
import { isFixedBy, type Permutation } from "./symmetry.ts";
import { interchangeable } from "./interchangeable.ts";
import { NotCheckable } from "../../../semantics/temporal/quantifier-scopes.ts";
import { Translator } from "../../../semantics/temporal/translate.ts";

/**
 * Returns the groups of model values for which the bounded search may use symmetry breaking. That is sound only if the
 * problem is invariant under all permutations of each group.
 *
 * This function checks the static part. An operation whose result may depend on the order of the values, such as
 * CHOOSE, raises a `Doubt` during the search, which must refute it before it reports a depth as free of errors. A
 * declared SYMMETRY is neither needed nor trusted.
 */
export function exchangesOf(problem: Problem): readonly Exchange[] {
  const evaluator = createEvaluator(problem.program);
  const areAlike = (a: ModelValue, b: ModelValue): boolean =>
    asymmetricConstant(problem, evaluator, [swap(a, b)]) === null;
  return interchangeable(problem.program)
    .filter((values) => values.length <= maxValues)
    .flatMap((values) => classesOf(values, areAlike))
    .flatMap((values) => {
      const [first, ...others] = values;
      const swaps = others.map((v) => swap(first, v));
      const interchange = interchangeOf(swaps);
      if (interchange === undefined || !expandsSymmetrically(problem, interchange)) return [];
      const changes = (value: Value): boolean => !isFixedBy(swaps, value);
      return [{ values, moves: (value) => interchange.moves(value), changes }];
    });
}

/** Returns a test of further checks for the static part of the precondition under which `exchanges` were found. */
export function areSymmetric(problem: Problem, exchanges: readonly Exchange[]): (checks: readonly Check[]) => boolean {
  const swaps = exchanges.flatMap(({ values: [first, ...others] }) => others.map((v) => swap(first, v)));
  if (swaps.length === 0) return () => true;
  const evaluator = createEvaluator(problem.program);
  const empty = { ...problem, init: null, next: null, view: null, liveness: [], postcondition: null };
  return (checks) => asymmetricConstant({ ...empty, checks }, evaluator, swaps) === null;
}

/**
 * Whether the temporal formulas are symmetric. Their quantifiers and constants are expanded by the explicit evaluator
 * before the search, so they raise no `Doubt`. This repeats the expansion with that evaluator's symmetry checks
 * enabled, assuming that a permutation can produce any order.
 */
function expandsSymmetrically({ program, liveness, fairness }: Problem, group: Interchange): boolean {
  if (liveness.length === 0) return true;
  const interchange: Interchange = {
    comparedOrders: null,
    mayPrecede: () => true,
    moves: (value) => group.moves(value),
    changes: (value) => group.changes(value),
    firsts: (values) => ({ all: [...values.keys()], indexes: [] }),
    orders: () => {
      throw new Asymmetry("the fold over a set", noSpan);
    },
  };
  const translator = new Translator(program, createEvaluator(program, { interchange }));
  try {
    for (const formula of [...fairness, ...liveness.map(({ expr }) => expr)]) translator.translate(formula, true);
    return true;
  } catch (error) {
    if (error instanceof Asymmetry || error instanceof NotCheckable || error instanceof EvaluationError) return false;
    throw error;
  }
}

/** Larger sets are skipped, because comparing all pairs of their values costs too much. */
const maxValues = 20;

/** Returns the transposition of two values. */
export const swap = (a: ModelValue, b: ModelValue): Permutation =>
  new Map([
    [a, b],
    [b, a],
  ]);

/** Partitions the values into the classes of the equivalence relation `areAlike`. */
function classesOf<T>(values: readonly T[], areAlike: (a: T, b: T) => boolean): readonly (readonly T[])[] {
  const classes: T[][] = [];
  for (const value of values) {
    const ownClass = classes.find(([first]) => areAlike(first, value));
    if (ownClass === undefined) classes.push([value]);
    else ownClass.push(value);
  }
  return classes;
}
