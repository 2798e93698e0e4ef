import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { formulasOf } from "../../frontend/config/assemble.ts";
import { witnessesIn } from "../evaluator/witnesses.ts";

/** Returns the strings in the formulas of a problem, with those in constants and the names of fields. */
export const mentionedStrings = (problem: Problem): ReadonlySet<string> =>
  stringsIn(problem.program, formulasOf(problem));

/** Returns the strings in these formulas and in the definitions that they reach. */
export function stringsIn(program: Program, formulas: readonly Expr[]): ReadonlySet<string> {
  const expressions = formulas.flatMap((formula) => [...reachable(formula, (e) => evaluatedParts(e, program))]);
  const values = expressions.flatMap((e) => {
    if (e.kind === "literal") return [e.value];
    return e.kind === "record" || e.kind === "record-set" ? e.fields.map(({ name }) => name) : [];
  });
  // `witnessesIn` also yields the values nested inside these
  return new Set(witnessesIn(values).filter((value) => typeof value === "string"));
}
