import { noSpan } from "../../base/span.ts";
import type { Check, Expr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";

/** The name prefix of the restrictions that `startingWith` adds. */
const prefix = "first steps: ";

/**
 * Restricts a problem to the behaviours whose first steps are of these actions, as named by `splitNext`.
 *
 * The restrictions for all actions together cover the whole problem: a state within a restriction keeps all its steps,
 * and a shortest path never revisits a state, so a breadth-first search finds each state in the part for its path's
 * first steps. An unknown action restricts nothing, so that a wrong name cannot hide behaviours. Precondition:
 * `canSplitByAction` in api/jobs/split-job.ts.
 */
export function startingWith(problem: Problem, actions: readonly string[]): Problem {
  const { program, next, checkDeadlock } = problem;
  if (next === null || actions.length === 0) return problem;
  const parts = splitNext(program, next);
  const steps = actions.map(
    (action) => parts.find(({ name }) => name === action)?.expr ?? (checkDeadlock ? literal(true) : next),
  );
  const restriction: Check = {
    name: `${prefix}${actions.join(", ")}`,
    expr: checkDeadlock ? byLevel(steps, literal(true)) : literal(true),
    span: noSpan,
    role: "restriction",
    about: "step",
  };
  const checks = [...problem.checks, restriction];
  // without a deadlock check, the other steps of a state do not matter, so Next itself can be restricted
  return checkDeadlock ? { ...problem, checks } : { ...problem, checks, next: byLevel(steps, next) };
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
 * `TLCGet("level")` as `startingWith` uses it. Unlike the spec's own uses, it hides no state, since the parts together
 * cover everything.
 */
export const levelOfFirstSteps: Expr = {
  kind: "builtin",
  operator: "TLCGet",
  arguments: [literal("level")],
  span: noSpan,
};
