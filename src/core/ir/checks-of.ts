import type { Check, Problem } from "./ir.ts";

/** The checks of one kind, in their order: `checksOf(problem, "required", "state")` are the invariants. */
export function checksOf(problem: Problem, role: Check["role"], about?: Check["about"]): readonly Check[] {
  return problem.checks.filter((check) => check.role === role && (about === undefined || check.about === about));
}

/** The problem without its checks of a role. */
export function withoutChecks(problem: Problem, role: Check["role"]): Problem {
  return { ...problem, checks: problem.checks.filter((check) => check.role !== role) };
}
