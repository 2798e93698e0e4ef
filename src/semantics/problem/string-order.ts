import type { Problem } from "../../core/ir/ir.ts";
import { formulasOf } from "../../frontend/config/assemble.ts";
import { mayOrderComputedStrings, orderedStrings } from "../../frontend/value-flow/ordered-strings.ts";

/** Returns the order of strings on which results about a problem may depend, to be stored with them. Null if they would
 *  be the same in alphabetical order. */
export function stringOrderOf(problem: Problem): readonly string[] | null {
  const { program } = problem;
  const { stringOrder } = program;
  if (stringOrder === undefined) return null;
  const formulas = formulasOf(problem);
  if (mayOrderComputedStrings(program, formulas))
    return [...stringOrder.ranked, stringOrder.reversesComputed === true ? "descending" : "ascending"];
  const strings = orderedStrings(program, formulas) ?? [];
  return strings.every((text, i) => i === 0 || strings[i - 1] < text) ? null : strings;
}
