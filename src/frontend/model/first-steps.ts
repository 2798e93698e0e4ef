import { noSpan } from "../../base/span.ts";
import type { Check, Expr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";

/** How the restrictions of `startingWith` are named. */
const prefix = "first steps: ";

/** The problem for those behaviours alone whose first steps are of these actions, as `splitNext` names them. All of them
 *  together, one for each action, are the whole problem: a state within the restriction has all its steps, and a shortest way
 *  to a state never comes back to where it has been, so a search by breadth finds it in the part of its first steps.
 *  Precondition: `canSplitByAction` in api/jobs/split-job.ts. An action that does not exist restricts nothing, so that a wrong
 *  name cannot hide behaviours. */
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
  // then nobody asks whether a state has other steps, and these need not be evaluated
  return checkDeadlock ? { ...problem, checks } : { ...problem, checks, next: byLevel(steps, next) };
}

/** Whether a restriction comes from `startingWith`. */
export function isOfFirstSteps({ name }: { readonly name: string }): boolean {
  return name.startsWith(prefix);
}

/** Each of the steps at its level, counted from 1, and `later` after them. */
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

/** The level as `startingWith` reads it. Unlike the spec's own uses, it hides no state from the parts together. */
export const levelOfFirstSteps: Expr = {
  kind: "builtin",
  operator: "TLCGet",
  arguments: [literal("level")],
  span: noSpan,
};
