import type { Check, Problem } from "./ir.ts";

/** Returns the checks with a given role, in order. `checksOf(problem, "required", "state")` returns the invariants. */
export function checksOf(problem: Problem, role: Check["role"], about?: Check["about"]): readonly Check[] {
  return problem.checks.filter((check) => check.role === role && (about === undefined || check.about === about));
}

/** Returns the problem without the checks that have this role. */
export function withoutChecks(problem: Problem, role: Check["role"]): Problem {
  return { ...problem, checks: problem.checks.filter((check) => check.role !== role) };
}

/** Returns the problem without the required checks and the temporal properties that have these names. */
export function withoutNamed(problem: Problem, names: readonly string[]): Problem {
  return {
    ...problem,
    checks: problem.checks.filter(({ role, name }) => role !== "required" || !names.includes(name)),
    liveness: problem.liveness.filter(({ name }) => !names.includes(name)),
    checkDeadlock: problem.checkDeadlock && !names.includes("no deadlock"),
  };
}
