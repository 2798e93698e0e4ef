// A \A that extends over an assignment is unrolled, in TLC's order of its elements.
import { expect, test } from "vitest";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { model } from "./models.ts";
import { compiledSearch, expectSameSearch } from "./same-search.ts";

const r = String.raw;

const withAction = (action: string, sections = "") => {
  const { spec, config } = model(r`Next == Usual \/ ((${action}) /\ UNCHANGED <<y, s>>)`, sections);
  return problemOf(spec, config);
};

test.each([
  r`\A p \in P : p \in s /\ x' = 0`,
  r`\A i \in 1..3 : x' \in {i, 3, y}`,
  r`\A i \in 1..3 : (y < i \/ x < i) /\ x' = y`,
  r`\A i \in 1..2 : \A p \in P : IF p \in s THEN x' = i % 2 ELSE x' \in 0..1`,
  r`\A i \in {} : x' = 1 /\ x' = 2) /\ (x' = 3`,
  r`\E j \in 1..2 : \A i \in 0..j : y >= i /\ x' = j`,
  r`LET Go(i) == y # i /\ x' = 2 IN \A i \in {0, 2} : Go(i)`,
])("no state traps in %s", async (action) => {
  await expectSameSearch(withAction(action));
  const { stats } = await compiledSearch(withAction(action), {}, { "compiled.walks.min": 0.05 });
  expect(stats).toMatchObject({ compiledStates: 96, trappedStates: 0 });
});

test.each([
  // the third element comes before the second
  [r`\A i \in 1..3 : x' = 0 /\ 6 \div (y + 3 - i) > 0 /\ i # 2`, ""],
  [r`\A i \in 1..3 : x' = 0 /\ 6 \div (y + 2 - i) > 0 /\ i # 3`, ""],
  [r`\A i \in 1..3 : IF i = 2 THEN x' = 1 ELSE i = 1 \/ x' > 0`, ""],
  [r`\A i \in 1..3 : x' = 0 /\ (y = 0 \/ x = 0)`, ""],
  [r`\A i \in 1..3, j \in 1..2 : x' \in {i, j, 0}`, ""],
  [r`\A p \in s : x' = 0`, ""],
  [r`\A i \in 1..12 : x = 9 \/ y > 0 \/ (i = 2 /\ x' = 0) \/ (i = 2 /\ x' = 1) \/ i # 2`, ""],
  [r`\A p \in P : p \in s /\ x' = 0`, "SYMMETRY Sym"],
])("the search equals the interpreter on %s %s", async (action, sections) => {
  await expectSameSearch(withAction(action, sections), { depth: 3 });
});
