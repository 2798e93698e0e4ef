import { checksOf } from "./checks-of.ts";
import type { Expr, NamedExpr, Problem } from "./ir.ts";
import { ProgramComparison } from "./program-comparison.ts";

/** Says how a problem that was read again differs from the posed one; null if a result about `read` holds for `posed`.
 *  It compares the assumptions, Init, Next, fairness, checks and constraints, with all that they reach. `read` may have
 *  more variables, and temporal properties where `posed` has none. VIEW and SYMMETRY are not compared, since no proof
 *  uses them. */
export function problemDifference(posed: Problem, read: Problem): string | null {
  const declared = new Set(read.program.variables.map(({ name }) => name));
  const missing = posed.program.variables.find(({ name }) => !declared.has(name));
  if (missing !== undefined) return `the variable ${missing.name} is missing`;
  if (posed.checkDeadlock !== read.checkDeadlock) return "the deadlock check differs";
  const comparison = new ProgramComparison(posed.program, read.program);
  const others = partsOf(posed.liveness.length === 0 ? { ...read, liveness: [] } : read);
  for (const [i, [role, formulas]] of partsOf(posed).entries()) {
    const [, counterparts] = others[i];
    if (formulas.length !== counterparts.length) return `${role} is missing or was added`;
    for (const [j, formula] of formulas.entries()) {
      const found = comparison.difference(formula, counterparts[j]);
      if (found !== null) return `${role} differs${found.definition === null ? "" : ` in ${found.definition}`}`;
    }
  }
  return null;
}

/** Returns the formulas of a problem, grouped by role. */
function partsOf(problem: Problem): readonly (readonly [string, readonly Expr[]])[] {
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
