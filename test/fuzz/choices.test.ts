// The symbolic and the explicit evaluator agree on operands whose kind, or finiteness, depends on the state. The
// expressions use the variables of `agreement.ts`: a Boolean b, integers i and j, sets s and t, a sequence q, a
// function f and a string z. N is a model value. `disagreement` compares both evaluators in all their states.
import { expect, test } from "vitest";
import { disagreement } from "./agreement.ts";

/** Expressions that are a string in some states, and a sequence, model value or number in others. */
const sequences = [
  "(IF b THEN z ELSE q)",
  '(IF b THEN "" ELSE IF i = 0 THEN "abc" ELSE q)',
  "(IF b THEN z ELSE N)",
  "(IF b THEN z ELSE i)",
];
const sequenceOperations: readonly ((s: string) => string)[] = [
  (s) => `Len(${s})`,
  (s) => `Head(${s})`,
  (s) => `Tail(${s})`,
  (s) => `Tail(Tail(${s}))`,
  (s) => `Append(${s}, 3)`,
  (s) => `${s} \\o ${s}`,
  (s) => `${s} \\o z`,
  (s) => `<<j>> \\o ${s}`,
  (s) => `q \\o ${s}`,
  (s) => `${s} \\o (IF i = 0 THEN z ELSE q)`,
  (s) => `SubSeq(${s}, 1, i)`,
  (s) => `SubSeq(${s}, j, 2)`,
  (s) => `SelectSeq(${s}, LAMBDA x : TRUE)`,
  (s) => `SortSeq(${s}, LAMBDA x, y : FALSE)`,
  (s) => `${s}[j]`,
  (s) => `DOMAIN ${s}`,
  (s) => `${s} \\in Seq({1, 2})`,
  (s) => `[${s} EXCEPT ![1] = 5]`,
];

/** Sets that are infinite in some states. */
const sets = ["(IF b THEN Nat ELSE {1, 2})", "(IF b THEN {1, i} ELSE Int)"];
const others = ["Int", "s", "(IF b THEN t ELSE Nat)"];
const setOperations: readonly ((s: string) => string)[] = [
  ...others.flatMap((t) =>
    ["\\cap", "\\cup", "\\"].flatMap((operator) => [
      (s: string) => `j \\in (${s} ${operator} ${t})`,
      (s: string) => `i \\in (${t} ${operator} ${s})`,
      (s: string) => `IsFiniteSet(${s} ${operator} ${t})`,
      (s: string) => `Cardinality(${t} ${operator} ${s})`,
    ]),
  ),
  (s) => `${s} \\subseteq Int`,
  (s) => `s \\subseteq ${s}`,
  (s) => `\\E x \\in ${s} : x = j`,
  (s) => `\\A x \\in ${s} : x = j`,
  (s) => `CHOOSE x \\in ${s} : x > 0`,
  (s) => `{x \\in ${s} : x > 0}`,
  (s) => `{x + 1 : x \\in ${s}}`,
  (s) => `{j} \\in SUBSET ${s}`,
  (s) => `IsFiniteSet(SUBSET ${s})`,
  (s) => `j \\in UNION {${s}, s}`,
  () => "j \\in UNION (IF b THEN {Nat} ELSE {s})",
  (s) => `<<i, j>> \\in ${s} \\X {1, 2}`,
  (s) => `IsFiniteSet(${s} \\X {1})`,
  (s) => `[${s} -> {1}]`,
  (s) => `f \\in [{1, 2} -> ${s}]`,
  (s) => `[a |-> i] \\in [a : ${s}]`,
  (s) => `IsFiniteSet([a : ${s}])`,
  (s) => `q \\in Seq(${s})`,
];

test.each([
  ...sequences.flatMap((s) => sequenceOperations.map((apply) => apply(s))),
  ...sets.flatMap((s) => setOperations.map((apply) => apply(s))),
])("both evaluators agree on %s", async (text) => {
  expect(await disagreement(text)).toBe(null);
});
