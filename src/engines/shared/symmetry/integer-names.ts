import type { Exchange, IntegerNames } from "../../../../encodings/tla/index.ts";
import { hasEffect } from "../../../core/ir/effects.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Check, Expr, LocalId, Problem, Program } from "../../../core/ir/ir.ts";
import { levelOf } from "../../../frontend/lower/levels.ts";
import { createEvaluator, EvaluationError, type Evaluator } from "../../../semantics/evaluator/index.ts";
import { inferNameSorts } from "./infer-name-sorts.ts";
import { fixed, type NameSort, renameIn, rootOf, type Source } from "./name-sort.ts";

/** As for model values, a larger set gets no symmetry breaking. */
const maxNames = 20;

/**
 * Returns the groups of integers that serve only as names, such as `Node == 1..4`, for symmetry breaking.
 *
 * The precondition is proved by sort inference: a permutation of a group, applied only to the values of its sort, maps
 * each behaviour to one with the same values of all checks. Only the evaluation errors may still depend on the order of
 * the names, and those raise a `Doubt`.
 */
export function integerNamesOf(problem: Problem): readonly Exchange[] {
  const sorts = inferNameSorts(problem, intervalSources(problem.program));
  if (sorts === null) return [];
  const bindersOf = new Map<NameSort, Set<LocalId>>();
  for (const [id, instances] of sorts.choices) {
    const [sort, ...others] = instances.map(rootOf);
    if (sort !== fixed && others.every((other) => other === sort))
      bindersOf.set(sort, (bindersOf.get(sort) ?? new Set()).add(id));
  }
  return [...bindersOf].flatMap(([sort, binders]) =>
    groupsOf(sort.sources).map((integers): Exchange => {
      const rename: IntegerNames["rename"] = (state, images) =>
        state.map((value, i) => renameIn(value, sorts.variables[i], sort, images));
      const names = { members: integers.map((integer) => ({ integer })), binders, rename };
      return { values: [], moves: () => false, changes: () => false, names };
    }),
  );
}

/** Whether the integers of `exchanges` still serve only as names if the problem also has these checks. */
export function keepsNames(problem: Problem, exchanges: readonly Exchange[], checks: readonly Check[]): boolean {
  const keysOf = (groups: readonly Exchange[]): readonly string[] =>
    groups.flatMap(({ names }) => (names === undefined ? [] : JSON.stringify([names.members, [...names.binders]])));
  const needed = keysOf(exchanges);
  if (needed.length === 0 || checks.length === 0) return true;
  const kept = keysOf(integerNamesOf({ ...problem, checks: [...problem.checks, ...checks] }));
  return needed.every((key) => kept.includes(key));
}

/** Returns the classes of two or more integers that no source tells apart. */
function groupsOf(sources: readonly Source[]): readonly (readonly number[])[] {
  const evaluated = sources.map((source) => source());
  const sets = evaluated.filter((set) => set !== null);
  const integers = [...new Set(sets.flat())].sort((a, b) => a - b);
  if (sets.length < evaluated.length || integers.length > maxNames) return [];
  const classes = Map.groupBy(integers, (integer) => sets.map((set) => Number(set.includes(integer))).join(""));
  return [...classes.values()].filter((group) => group.length > 1);
}

function intervalSources(program: Program): (low: Expr, high: Expr) => Source {
  let evaluator: Evaluator | undefined;
  const constantOf = (e: Expr): number | null => {
    if (freeLocals(e).size > 0 || levelOf(program, e) > 0 || hasEffect(program, e)) return null;
    evaluator ??= createEvaluator(program);
    try {
      const value = evaluator.constant(e);
      return typeof value === "number" ? value : null;
    } catch (error) {
      if (error instanceof EvaluationError) return null;
      throw error;
    }
  };
  return (from, to) => () => {
    const [low, high] = [constantOf(from), constantOf(to)];
    if (low === null || high === null || high - low >= maxNames) return null;
    return Array.from({ length: Math.max(0, high - low + 1) }, (_, i) => low + i);
  };
}
