import { checksOf } from "./checks-of.ts";
import type { Expr, NamedExpr, Problem } from "./ir.ts";
import { ProgramComparison } from "./program-comparison.ts";

/**
 * Checks that a problem which was parsed again from text (`read`) is the one that the user posed (`posed`). Returns
 * null if a result about `read` holds for `posed`, and otherwise a phrase that names the first difference.
 *
 * It compares the assumptions, Init, Next, fairness, checks and constraints, with all the definitions that they reach.
 * `read` may have more variables, and temporal properties where `posed` has none. VIEW and SYMMETRY are not compared,
 * since no proof uses them.
 */
export function problemDifference(posed: Problem, read: Problem): string | null {
  const declared = new Set(read.program.variables.map(({ name }) => name));
  const missing = posed.program.variables.find(({ name }) => !declared.has(name));
  if (missing !== undefined) return `the variable ${missing.name} is missing`;
  if (posed.checkDeadlock !== read.checkDeadlock) return "the deadlock check differs";
  const comparison = new ProgramComparison(posed.program, read.program);
  const readGroups = formulasByRole(posed.liveness.length === 0 ? { ...read, liveness: [] } : read);
  for (const [i, [role, formulas]] of formulasByRole(posed).entries()) {
    const [, counterparts] = readGroups[i];
    if (formulas.length !== counterparts.length) return `${role} is missing or was added`;
    for (const [j, formula] of formulas.entries()) {
      const found = comparison.difference(formula, counterparts[j]);
      if (found !== null) return `${role} differs${found.definition === null ? "" : ` in ${found.definition}`}`;
    }
  }
  return null;
}

/** Returns the formulas of a problem, grouped by role. */
function formulasByRole(problem: Problem): readonly (readonly [role: string, formulas: readonly Expr[]])[] {
  const { program, init, next, fairness, liveness } = problem;
  const exprs = (list: readonly NamedExpr[]): readonly Expr[] => list.map(({ expr }) => expr);
  return [
    ["an assumption", exprs(program.assumptions)],
    ["the initial predicate", init === null ? [] : [init]],
    ["the next-state relation", next === null ? [] : [next]],
    ["a fairness condition", fairness],
    ["a property of initial states", exprs(checksOf(problem, "required", "initial state"))],
    ["an invariant", exprs(checksOf(problem, "required", "state"))],
    ["an action property", exprs(checksOf(problem, "required", "step"))],
    ["a temporal property", exprs(liveness)],
    ["a constraint", exprs(checksOf(problem, "restriction", "state"))],
    ["an action constraint", exprs(checksOf(problem, "restriction", "step"))],
  ];
}
