// Finds the IF and CASE arms inside the values of an action, for branch coverage (branches.ts).
import { literal } from "../../core/ir/build.ts";
import type { Argument, Definition, Expr, Program } from "../../core/ir/ir.ts";
import { PathCondition, type DefinitionScope, scopeOf } from "./path-condition.ts";

/** An arm of an IF or CASE inside a value, as in `x' = IF c THEN a ELSE b`. */
export interface ValueBranch {
  readonly arm: Expr;
  /** The path condition: true where evaluating the value takes the arm. It has the scope of the value. */
  readonly condition: Expr;
  /** Definitions that the condition needs, to be appended to those of the program. */
  readonly definitions: readonly Definition[];
}

/** Returns a function that lists the branches of a part of `next`, through operators and LET definitions. It leaves out
 *  constants, standard modules, ENABLED, LAMBDAs and recursive functions. */
export function valueBranches(program: Program, next: Expr): (value: Expr) => readonly ValueBranch[] {
  const scope = scopeOf(program, next);
  return (value) =>
    [...new Set(armsBelow(scope, value))].map((arm) => {
      const path = new PathCondition(scope, { expr: arm, test: literal(true) });
      return { arm, condition: path.within(value), definitions: path.definitions };
    });
}

/** Returns the arms of every IF and CASE that evaluating `value` may reach. */
function armsBelow(scope: DefinitionScope, value: Argument): readonly Expr[] {
  return [...scope.below(value)].flatMap((e) => {
    if (e.kind === "if") return [e.then, e.else];
    // a CASE whose guard has no text comes from a translation, and only tests that a value is defined
    if (e.kind === "case" && e.arms.every(({ guard: { span } }) => span.start === span.end)) return [];
    return e.kind === "case" ? [...e.arms.map((arm) => arm.value), ...(e.other === null ? [] : [e.other])] : [];
  });
}
