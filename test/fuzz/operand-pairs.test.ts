// The symbolic and the explicit evaluator agree on membership, equality and application, for all pairs of operands of
// matching kinds. Random expressions rarely pair a value with a set that it almost belongs to, so these are listed. The
// single letters are the variables of `agreement.ts`, and `disagreement` compares the evaluators in all their states.
import { expect, test } from "vitest";
import { disagreement } from "./agreement.ts";

const integers = ["i", "j"];
const sets = ["s", "t", "1..j", "UNION {{x, 1} : x \\in t}"];
const sequences = ["q", "<<j, 2>>"];
const functions = [...sequences, "g", "[x \\in t |-> x]"];
const records = ["r", "u", "[a |-> j]"];

const integerSets = [...sets, "Nat \\ t"];
const powersets = ["SUBSET t", "SUBSET (Nat \\ {j})", "{t, {j}}"];
const functionSets = ["[1..j -> Nat]", "[t -> 0..j]"];
const sequenceSets = ["Seq(1..j)", "Nat \\X t", "Nat \\X Nat \\X (1..j)"];
const recordSets = ["[a : 1..j]", "[a : Nat, c : {b}]", "[a : t] \\union [d : Nat]"];

// Comparing these is an error only where the sizes agree and no difference comes first.
const mixedSets = [
  "t",
  "IF b THEN {<<1, 1>>, <<2, 1>>} ELSE {<<1, 1>>}",
  '{<<1, 1>>, <<2, "x">>}',
  '{<<0, 1>>, <<2, "x">>}',
];
const mixedDomains = ["q", "u", "[id |-> j] :> 1", "b :> 1", "[x \\in t |-> 1] @@ (N :> 1)", "{j} :> 1", '{"x"} :> 1'];

/** Fills `$L` and `$R` in the template with each combination of a left and a right operand. */
const pairs = (template: string, lefts: readonly string[], rights: readonly string[]): readonly string[] =>
  lefts.flatMap((left) => rights.map((right) => template.replace("$L", `(${left})`).replace("$R", `(${right})`)));

test.each([
  ...pairs("$L \\in $R", integers, integerSets),
  ...pairs("$L \\in $R", sets, powersets),
  ...pairs("$L \\in $R", [...functions, ...records], functionSets),
  ...pairs("$L \\in $R", [...functions, ...records], [...sequenceSets, ...recordSets]),
  ...pairs("$L \\subseteq $R", sets, integerSets),
  ...[sets, functions, records].flatMap((operands) => pairs("$L = $R", operands, operands)),
  ...[mixedDomains, mixedSets].flatMap((operands) => pairs("$L = $R", operands, operands)),
  ...pairs("$L \\in $R", mixedDomains, ["[1..j -> Nat]"]),
  ...pairs("$L[$R]", functions, integers),
])("both evaluators agree on %s", async (text) => {
  expect(await disagreement(text)).toBe(null);
});

test("applications of an operator are shared only if all arguments are the same", async () => {
  const operands = ["j", "b", "1"];
  const calls = operands.flatMap((last) => pairs(`Triple($L, $R, ${last})`, operands, operands));
  expect(await disagreement(`<<${calls.join(", ")}>>`, "Triple(x1, x2, x3) == <<x1, x2, x3>>")).toBe(null);
});
