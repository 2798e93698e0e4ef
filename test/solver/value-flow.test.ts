import { expect, test } from "vitest";
import { readQuery } from "../../src/solver/z3/instances/kernel/read-query.ts";
import { ValueFlow } from "../../src/solver/z3/instances/value-flow.ts";

// Columns: how the ballot b is related to a field of the messages, and where the values for b are then taken from.
test.each([
  ["(= bal b)", ["sent 0"]],
  ["(= b value)", ["sent 1"]],
  ["(<= b 3)", []],
])("with %s, a variable gets the values of %j", (relation, expected) => {
  const lemma = `(forall ((b Int)) (exists ((bal Int) (value Int)) (and (sent bal value) ${relation})))`;
  const query = readQuery(`(declare-fun sent (Int Int) Bool) (assert ${lemma})`, []);
  const outermost = query.table.predicates.at(-1) ?? expect.unreachable("the lemma has quantifiers");
  const { occurrences } = new ValueFlow(query).usesOf(outermost);
  const declared = occurrences.filter(({ symbol }) => symbol.role === "declared");
  expect(declared.map(({ symbol, position }) => `${symbol.name} ${position}`)).toEqual(expected);
});
