import type { Problem } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { formulasOf } from "../../frontend/config/assemble.ts";
import { witnessesIn } from "../explicit/witnesses.ts";

/** Returns the strings in the formulas of a problem, with those in constants and the names of fields. */
export function mentionedStrings(problem: Problem): ReadonlySet<string> {
  const expressions = formulasOf(problem).flatMap((formula) => [
    ...reachable(formula, (e) => evaluatedParts(e, problem.program)),
  ]);
  const values = expressions.flatMap((e) => {
    if (e.kind === "literal") return [e.value];
    return e.kind === "record" || e.kind === "record-set" ? e.fields.map(({ name }) => name) : [];
  });
  // `witnessesIn` also yields the values nested inside these
  return new Set(witnessesIn(values).filter((value) => typeof value === "string"));
}
