import type { Assignment } from "./assignment.ts";
import { cone } from "./cone.ts";
import type { IntegerTerm } from "./integer-table.ts";
import { replace } from "./replace.ts";
import { FALSE, nodeKind, type Term, type TermTable, TRUE } from "./term-table.ts";
import type { Age } from "./younger.ts";

/** Returns `root` with each variable that was created after `age` replaced by its value in `model`. The result is a
 *  condition on the older variables, under which `root` is satisfiable in the newer ones. */
export function instantiate(table: TermTable, root: Term, age: Age, model: Assignment): Term {
  const booleans = new Map<number, Term>();
  // `node * 2` is the positive term of a node
  for (const node of cone(table, [root], (n) => n < age.nodes))
    if (table.kind(node) === nodeKind.variable) booleans.set(node, model.truth((node * 2) as Term) ? TRUE : FALSE);
  const integers = new Map<IntegerTerm, IntegerTerm>();
  for (let variable = 0; variable < table.integers.variables; variable++) {
    const term = table.integers.variableTerm(variable);
    if (term >= age.integers) integers.set(term, table.integers.constant(model.integer(variable)));
  }
  return replace(table, root, { booleans, integers, since: age }, () => undefined);
}
