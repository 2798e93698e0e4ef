import { createEvaluator, EvaluationError } from "../../semantics/evaluator/index.ts";
import type { DefId, Expr, Program } from "../../core/ir/ir.ts";
import { reachableDefinitions } from "../../frontend/lower/missing-constants.ts";
import type { Value } from "../../core/value/value.ts";

/** A value for each constant. */
type Values = ReadonlyMap<DefId, Value>;

/** The maximum number of combinations to try for one ASSUME. */
const maxTries = 200;

/**
 * Chooses the values of the constants for `talus init`. Each constant gets the first of its `samples`, unless an ASSUME
 * needs another. The ASSUMEs are satisfied greedily, in order. One is skipped if no combination that is tried satisfies
 * it, or if it mentions a constant without samples.
 */
export function chooseSamples(program: Program, samples: ReadonlyMap<DefId, readonly Value[]>): Values {
  const sampled = [...samples].filter(([, values]) => values.length > 0);
  let chosen: Values = new Map(sampled.map(([id, values]) => [id, values[0]]));
  const satisfied: Expr[] = [];
  for (const { expr } of program.assumptions) {
    const reached = reachableDefinitions(program.definitions, [expr]);
    if ([...samples].some(([id, values]) => values.length === 0 && reached.has(id))) continue;
    const mentioned = sampled.filter(([id]) => reached.has(id));
    for (const values of combinations(mentioned)) {
      const tried = new Map([...chosen, ...values]);
      if (!areTrue(program, tried, [...satisfied, expr])) continue;
      chosen = tried;
      satisfied.push(expr);
      break;
    }
  }
  return chosen;
}

/**
 * Yields combinations of samples. It starts with all first samples, then all second ones, and so on, because constants
 * often have the same type.
 */
function* combinations(samples: readonly (readonly [DefId, readonly Value[]])[]): Iterable<Values> {
  const maxLength = Math.max(0, ...samples.map(([, values]) => values.length));
  for (let i = 0; i < maxLength; i++)
    yield new Map(samples.map(([id, values]) => [id, values[Math.min(i, values.length - 1)]]));
  const count = samples.reduce((product, [, values]) => product * values.length, 1);
  // Then count through the combinations: each number has one digit for each constant, in mixed radix.
  for (let number = 1; number < Math.min(count, maxTries); number++) {
    let rest = number;
    const values = new Map<DefId, Value>();
    for (const [id, list] of samples) {
      values.set(id, list[rest % list.length]);
      rest = Math.floor(rest / list.length);
    }
    yield values;
  }
}

/** Whether all formulas are true when the constants have these values. An evaluation error counts as false. */
function areTrue(program: Program, values: Values, formulas: readonly Expr[]): boolean {
  const definitions = program.definitions.map((d) => {
    const value = values.get(d.id);
    return value === undefined ? d : { ...d, body: { kind: "literal" as const, value, span: d.span } };
  });
  const evaluator = createEvaluator({ ...program, definitions });
  try {
    return formulas.every((formula) => evaluator.constant(formula) === true);
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return false;
  }
}
