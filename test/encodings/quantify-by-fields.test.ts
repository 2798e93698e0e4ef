// NOTE(by fields): a quantifier that is encoded by classes of records has the value and the errors of the plain encoding.
import { expect, test } from "vitest";
import { lemmaEncodings } from "./lemma-encodings.ts";

const usesF = (f: string): string =>
  `\\A m \\in msgs : m.type = "ask" => IF m.to = 1 THEN ${f}[1] < 5 ELSE Cardinality(DOMAIN ${f}) = 2`;

test.each([
  // Columns: the lemma, and whether it may be undefined.
  ['\\A m \\in msgs : m.type = "ack" => \\E p \\in msgs : p.type = "ask" /\\ p.n = m.n', false],
  ['\\A m, p \\in msgs : m.type = "ack" /\\ p.type = "ack" /\\ m.from = p.from => ~Later(m, p)', false],
  ["\\A m \\in msgs, k \\in 1..2 : seen[k] = m.n => Acked(m.n)", false],
  ["\\A m \\in msgs : \\E p \\in msgs : p # m /\\ Size(p) = Size(m)", false],
  ["\\A m \\in msgs : LET q == m IN \\E p \\in msgs : p.n < q.n", false],
  // the record is used as a whole
  ['\\A m \\in msgs : m[IF m.type = "ask" THEN "to" ELSE "from"] # 2', false],
  ["\\A m \\in msgs : Holds(LAMBDA r : [r EXCEPT !.n = 0] \\in msgs, m)", false],
  ["\\A m \\in msgs : \\E p \\in msgs : Holds(LAMBDA r : r.n = m.n + 1, p)", false],
  // an inner quantifier depends on its set, on LET definitions, on the state and on the next state
  ["\\A m \\in msgs : LET k == m.n IN k = 2 \\/ \\E p \\in msgs : p.n = k + 1", false],
  ['\\A k \\in 0..2 : \\E p \\in {m \\in msgs : m.n = k} : p.type = "ask"', false],
  ["LET A == \\A m \\in msgs : \\E p \\in msgs : p.n + m.n = seen[1] IN A = A'", false],
  ["\\A m \\in msgs : \\E p \\in msgs : p.n + m.n = seen'[1]", false],
  // an element that always decides hides what cannot be encoded
  ["\\E m \\in msgs \\cup {[n |-> 3]} : m.n = 3 \\/ \\E k : k = m.n", false],
  // the first use of a function decides whether its other values are computed
  [`LET f == [i \\in 0..1 |-> seen[i]] IN ${usesF("f")}`, true],
  [`LET f == [i \\in 0..1 |-> seen[i]]  g == f  F(x) == g IN ${usesF("F(0)")}`, true],
  // an earlier element that decides hides the error of a later one, also of its own class
  ["\\E m \\in msgs : m.n = 1 \\/ m.to = 2", true],
  ['\\A m \\in msgs : m.type = "ask" => seen[m.to] <= m.n', true],
  ['\\A m, p \\in msgs : m.type = "ack" /\\ p.n = 0 => m.log[1] > p.from', true],
  ['\\A m \\in msgs : m.n = 0 \\/ \\E p \\in msgs : p.type = "ack" /\\ seen[p.from] = m.n', true],
])("%s has the same value and errors", async (lemma, mayFail) => {
  const { plain, isPossible, differences } = await lemmaEncodings(lemma);
  expect(await isPossible(plain.fails)).toBe(mayFail);
  expect(await differences()).toEqual([]);
});

test("a lemma about three messages takes a tenth of the work", async () => {
  const { plain, byFields } = await lemmaEncodings(
    "\\A m, p \\in msgs : Later(m, p) => \\E q \\in msgs : q.n = m.n - 1",
  );
  expect(10 * byFields.ticks).toBeLessThan(plain.ticks);
});
