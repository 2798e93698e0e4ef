import { noSpan } from "../../base/span.ts";
import type { Check, Expr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";

/** The name prefix of the restrictions that `startingWith` adds. */
const prefix = "first steps: ";

/**
 * Restricts a problem to the behaviours whose first steps are the given actions, as named by `splitNext`. This splits
 * one search into independent jobs. Precondition: `canSplitByAction` in commands/jobs/split-job.ts.
 *
 * The jobs for all actions together cover the whole problem. A state within a restriction keeps all its steps, and a
 * shortest path never revisits a state. So a breadth-first search finds each state in the job for the first steps of
 * its shortest path. An unknown action restricts nothing, so that a wrong name cannot hide behaviours.
 */
export function startingWith(problem: Problem, actions: readonly string[]): Problem {
  const { program, next, checkDeadlock } = problem;
  if (next === null || actions.length === 0) return problem;
  const parts = splitNext(program, next);
  const anyStep = checkDeadlock ? literal(true) : next;
  const steps = actions.map((action) => parts.find(({ name }) => name === action)?.expr ?? anyStep);
  const checksWith = (expr: Expr): readonly Check[] => [
    ...problem.checks,
    { name: `${prefix}${actions.join(", ")}`, expr, span: noSpan, role: "restriction", about: "step" },
  ];
  // A deadlock check needs all the steps of a state, so Next stays whole, under an action constraint.
  if (checkDeadlock) return { ...problem, checks: checksWith(byLevel(steps, literal(true))) };
  // Otherwise Next itself is restricted, and the constraint only records that the problem is partial.
  return { ...problem, checks: checksWith(literal(true)), next: byLevel(steps, next) };
}

/** Whether a restriction comes from `startingWith`. */
export function isFirstStepsRestriction({ name }: { readonly name: string }): boolean {
  return name.startsWith(prefix);
}

/** Builds the action that is `steps[i]` at level i + 1, and `later` at all deeper levels. */
function byLevel(steps: readonly Expr[], later: Expr): Expr {
  return steps.reduceRight<Expr>((otherwise, step, i) => {
    const condition: Expr = {
      kind: "builtin",
      operator: "=",
      arguments: [levelOfFirstSteps, literal(i + 1)],
      span: noSpan,
    };
    return { kind: "if", condition, then: step, else: otherwise, span: noSpan };
  }, later);
}

const literal = (value: string | number | boolean): Expr => ({ kind: "literal", value, span: noSpan });

/**
 * The `TLCGet("level")` of `startingWith`, which is recognized by identity. A spec's own use of the level can hide
 * states from a search; this one cannot, since the jobs together cover everything.
 */
export const levelOfFirstSteps: Expr = {
  kind: "builtin",
  operator: "TLCGet",
  arguments: [literal("level")],
  span: noSpan,
};
