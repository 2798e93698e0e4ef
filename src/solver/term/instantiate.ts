import type { Assignment } from "../../../encodings/integer-encoding.ts";
import { cone } from "./cone.ts";
import type { IntegerTerm } from "./integer-table.ts";
import { replace } from "./replace.ts";
import { FALSE, nodeKind, type Term, type TermTable, TRUE } from "./term-table.ts";
import type { Age } from "./younger.ts";

/** Returns `root` with each variable that is younger than `age` replaced by its value in `model`. The result implies
 *  that `root` is satisfiable in those variables. */
export function instantiate(table: TermTable, root: Term, age: Age, model: Assignment): Term {
  const booleans = new Map<number, Term>();
  for (const node of cone(table, [root], (n) => n < age.nodes))
    if (table.kind(node) === nodeKind.variable) booleans.set(node, model.truth((node * 2) as Term) ? TRUE : FALSE); // its positive literal
  const integers = new Map<IntegerTerm, IntegerTerm>();
  for (let variable = 0; variable < table.integers.variables; variable++) {
    const term = table.integers.variableTerm(variable);
    if (term >= age.integers) integers.set(term, table.integers.constant(model.integer(variable)));
  }
  return replace(table, root, { booleans, integers, since: age }, () => undefined);
}
