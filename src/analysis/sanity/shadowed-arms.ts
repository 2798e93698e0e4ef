import { isBuiltIn, type Span } from "../../base/span.ts";
import { conditional, literal } from "../../core/ir/build.ts";
import type { Argument, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { sameExpression } from "../../core/ir/same-expression.ts";
import { equalValues, type Value } from "../../core/value/index.ts";
import { placeOf } from "../../frontend/value-flow/index.ts";
import { spend, ticks } from "../../runtime/index.ts";
import { createLevelled, EvaluationError, type Levelled } from "../../semantics/evaluator/index.ts";
import { sampleWithin } from "../growth/sampling.ts";
import { type Effort, mayVisitAll, type State, visitStates } from "./visit-states.ts";

/** An arm of a CASE whose guard is true in some reachable state, but only together with an earlier guard. */
export interface ShadowedArm {
  /** The span of its guard. */
  readonly span: Span;
}

type Case = Extract<Expr, { kind: "case" }>;

/**
 * Returns the shadowed arms of the CASE expressions that Next evaluates. An arm counts only if it is never taken: a
 * search of all states has not taken it, or it repeats an earlier guard. So a CASE that lists its guards by priority is
 * not reported. The instances of a module share their arms. A search of all states generates at least `generated`.
 */
export function shadowedArms(problem: Problem, effort: Effort, generated = 0): readonly ShadowedArm[] {
  const { program, next } = problem;
  if (next === null) return [];
  const cases = [...reachable(next, (e) => evaluatedParts(e, program))].filter(
    (e): e is Case => e.kind === "case" && !isBuiltIn(e.span),
  );
  const arms = cases.flatMap(({ arms: all }) =>
    all.map(({ guard }, i) => ({ guard, earlier: all.slice(0, i).map((arm) => arm.guard) })),
  );
  const mayFinish = mayVisitAll(problem, effort, generated);
  const suspects = arms.filter(({ guard, earlier }) =>
    earlier.some((other) => (mayFinish ? !areDisjoint(program, guard, other) : isSame(guard, other))),
  );
  if (suspects.length === 0) return [];
  const taken = new Set<string>();
  const isTaken = ({ span }: Expr): boolean => taken.has(placeOf(span));
  const states: State[] = [];
  const watching = recording(program, new Set(arms.map(({ guard }) => guard)), taken);
  const isComplete = visitStates(problem, watching, effort, (state) => {
    states.push(state);
    return !suspects.every(({ guard }) => isTaken(guard));
  });
  const untaken = suspects.filter(({ guard, earlier }) => !isTaken(guard) && earlier.some(isTaken));
  const repeated = untaken.filter(({ guard, earlier }) => earlier.some((one) => isTaken(one) && isSame(one, guard)));
  const others = isComplete ? untaken.filter((arm) => !repeated.includes(arm)).map(({ guard }) => guard) : [];
  const shadowed = [...repeated.map(({ guard }) => guard), ...trueGuards(program, next, others, states, effort)];
  return [...new Map(shadowed.map(({ span }) => [placeOf(span), { span }])).values()];
}

const isSame = (a: Argument, b: Argument): boolean => sameExpression(a, b, new Map());

/** Whether two guards compare one expression with different values, as most do. */
function areDisjoint(program: Program, a: Expr, b: Expr): boolean {
  if (a.kind !== "builtin" || b.kind !== "builtin" || a.operator !== "=" || b.operator !== "=") return false;
  const literalIn = (e: Argument): Value | null => {
    const named = e.kind === "apply" ? program.definitions[e.definition].body : e;
    return named.kind === "literal" ? named.value : null;
  };
  const [one, other] = [literalIn(a.arguments[1]), literalIn(b.arguments[1])];
  return one !== null && other !== null && !equalValues(one, other) && isSame(a.arguments[0], b.arguments[0]);
}

/** Returns an evaluator that adds the place of each of these guards to `places` when it is true. */
function recording(program: Program, guards: ReadonlySet<Expr>, places: Set<string>): Levelled {
  const ignore = (): void => {};
  const value = (e: Expr): ((outcome: unknown) => void) => {
    if (!guards.has(e)) return ignore;
    const place = placeOf(e.span);
    return (outcome) => void (outcome === true && places.add(place));
  };
  return createLevelled(program, { probes: { value, action: () => ignore } });
}

/** Returns those of the guards that are true where Next evaluates their CASE in one of the states. */
function trueGuards(
  program: Program,
  next: Expr,
  guards: readonly Expr[],
  states: readonly State[],
  { budget, workSeconds }: Effort,
): readonly Expr[] {
  if (guards.length === 0) return [];
  const copies = new Map(guards.map((guard): [Expr, Expr] => [guard, { ...guard }]));
  // each guard is also tested first, in an arm that is never taken
  const withTests = (e: Expr): Expr => {
    const mapped = mapParts(e, withTests);
    if (e.kind !== "case" || mapped.kind !== "case") return mapped;
    const tests = e.arms.flatMap(({ guard }, i) => {
      const copy = copies.get(guard);
      return copy === undefined ? [] : { ...mapped.arms[i], guard: conditional(copy, literal(false), literal(false)) };
    });
    return { ...mapped, arms: [...tests, ...mapped.arms] };
  };
  const definitions = program.definitions.map((definition) => ({ ...definition, body: withTests(definition.body) }));
  const places = new Set<string>();
  const isTrue = ({ span }: Expr): boolean => places.has(placeOf(span));
  const { evaluator } = recording({ ...program, definitions }, new Set(copies.values()), places);
  const tested = withTests(next);
  sampleWithin(budget, workSeconds, () => {
    for (const state of states) {
      if (guards.every(isTrue)) return;
      try {
        evaluator.visitSuccessors(tested, state, () => spend(ticks.state));
      } catch (error) {
        // a guard may be defined only where the earlier ones are false
        if (!(error instanceof EvaluationError)) throw error;
      }
    }
  });
  return guards.filter(isTrue);
}
