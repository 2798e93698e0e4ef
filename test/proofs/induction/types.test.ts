// The type predicates and annotations from which `induct` builds an arbitrary state.
import { expect, test } from "vitest";
import { induct } from "../../../src/commands/api/induct.ts";
import { withGreatestWitness } from "../../../src/proofs/induction/greatest-witness.ts";
import { createEvaluator } from "../../../src/semantics/evaluator/index.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const files = {
  "Inner.tla": [
    "---- MODULE Inner ----",
    "VARIABLE v",
    "CONSTANT S",
    "LOCAL Own == S",
    "Ok == v \\in Own",
    "====",
  ].join("\n"),
};

/**
 * Runs `induct` on a spec in which x starts as `init`, and each step sets it to `value`. Returns the verdict after the
 * name of the candidate, which shows the conjuncts that were added or dropped.
 */
async function check(declarations: readonly string[], inv: string, init: string, value: string): Promise<string> {
  const lines = [...declarations, `Init == x = ${init}`, `Next == x' = ${value}`, `Inv == ${inv}`];
  const answer = await induct(modelOfLines(lines, "INIT Init NEXT Next", files), { candidate: ["Inv"], workers: 1 });
  return `${answer.details.induction?.candidate.name}: ${answer.verdict.kind}`;
}

const rounds = "[r \\in 1..3 |-> {m \\in A : m[1] = r}]";

test.each([
  // Columns: the candidate, the initial value, a next value within the type, and one outside it.
  ["DOMAIN x = 1..2 /\\ \\A k \\in 1..2 : x[k] \\in 0..3", "<<0, 0>>", "<<x[2], 3>>", "<<x[2], x[1] + 1>>"],
  ["DOMAIN x = {1} /\\ \\A k \\in DOMAIN x : \\A m \\in x[k] : m \\in 0..3", "<<{}>>", "<<{3}>>", "<<x[1] \\cup {4}>>"],
  ['DOMAIN x = {"a"} /\\ x.a \\in 0..3', "[a |-> 0]", "[a |-> 3 - x.a]", "[a |-> 1 + x.a]"],
  ["Small(x)", "0", "3 - x", "x + 1"],
  ["LET y == x IN y \\in 0..3", "0", "3 - x", "x + 1"],
  ["I!Ok", "0", "3 - x", "x + 1"],
  ["J(x)!Ok", "0", "3 - x", "x + 1"],
  ["\\E n \\in 0..3 : x = 2 * n", "0", "6 - x", "x + 2"],
  [
    `\\E A \\in SUBSET ((1..3) \\X (1..12)) : x = ${rounds}`,
    "<<{}, {}, {}>>",
    "[x EXCEPT ![2] = @ \\cup {<<2, 7>>}]",
    "[x EXCEPT ![2] = @ \\cup x[1]]",
  ],
])("%s is a type", async (type, init, inside, outside) => {
  const declarations = [
    "VARIABLE x",
    "Small(n) == n \\in 0..3",
    "I == INSTANCE Inner WITH v <- x, S <- 0..3",
    "J(w) == INSTANCE Inner WITH v <- w, S <- 0..3",
  ];
  expect(await check(declarations, type, init, inside)).toBe("Inv: proved");
  expect(await check(declarations, type, init, outside)).toBe("Inv: violated");
});

test.each([
  // Columns: the `@type` annotation of x, the candidate, the initial value, the next value, and the result.
  ["Bool", "x => x", "TRUE", "~x", "Inv /\\ @type(x): proved"],
  ["{ on: Bool, mode: Str }", 'x.mode # "b"', '[on |-> TRUE, mode |-> "a"]', "x", "Inv /\\ @type(x): proved"],
  ["Str", 'x # "b"', '"a"', 'IF x = "c" THEN "b" ELSE x', "Inv /\\ @type(x): violated"],
  ["Int -> Bool", "DOMAIN x = 1..2 /\\ x[1]", "<<TRUE, TRUE>>", "<<x[2], TRUE>>", "Inv /\\ @type(x): violated"],
  ["Str", 'x = "a" \\o "b" \\/ x = "c"', '"a" \\o "b"', "x", "Inv: proved"],
  ["Set(Int)", "x = {} \\/ x = {1}", "{}", "{CHOOSE n \\in x \\cup {1} : TRUE}", "Inv: proved"],
  ["Str", 'x # "c"', '"b"', "CHOOSE s \\in DOMAIN [a |-> 1] : TRUE", "Inv /\\ @type(x): unknown"],
  ["Set(Str)", '"c" \\notin x', '{"a" \\o "b"}', "x", "Inv /\\ @type(x): unknown"],
  ["<<Bool, { s: Str }>>", "x[1]", '<<TRUE, [s |-> "a" \\o "b"]>>', "x", "Inv /\\ @type(x): unknown"],
  ["Str", 'x # "c"', '"b"', '"p_OF_NODE"', "Inv /\\ @type(x): violated"],
  ["<<Bool, Str>>", "x[1]", '<<TRUE, "a", "a">>', "x", "Inv /\\ @type(x): violated"],
  ["Int -> Bool", "x[1]", "<<TRUE, TRUE>>", "x", "Types /\\ Inv: proved"],
  ["Bool", "x = Gen(1) /\\ x", "TRUE", "x", "Inv without Gen /\\ @type(x): proved"],
])("the annotation %s completes %s", async (type, inv, init, value, expected) => {
  const declarations = ["INSTANCE Apalache", "VARIABLE", `  \\* @type: ${type};`, "  x"];
  expect(await check(declarations, inv, init, value)).toBe(expected);
});

// TLC stops at the first witness, so only x = {1} reaches the division by zero.
test.each([
  // Columns: the first conjunct, an expression of A, the next value of x, and the result.
  ["TRUE", "{6 \\div (2 - a) : a \\in A}", "{3}", "Inv: proved"],
  ["x \\in {{}, {3}}", "{6 \\div (2 - a) : a \\in A}", "{3}", "Inv: proved"],
  ["x \\in {{}, {0}}", "{a \\in A : 6 \\div (2 - a) > 0}", "{0}", "Inv: proved"],
  ["x \\in {{}, {3}}", "{6 \\div (2 + Cardinality(x) * 0 - a) : a \\in A}", "{3}", "Inv: proved"],
  ["x \\in {{}, {1}}", "{6 \\div (2 - a) : a \\in A}", "{1}", "Inv: evaluation-error"],
  ["TRUE", "A", 'TLCModelValue("none")', "Inv: unknown"],
])("with %s, the witness of x = %s adds no evaluation error", async (type, image, value, expected) => {
  const inv = `${type} /\\ \\E A \\in SUBSET (0..2) : x = ${image}`;
  expect(await check(["VARIABLE x"], inv, "{}", value)).toBe(expected);
});

test.each([
  // Columns: an expression of A and B, the values of x, and whether `\E A, B : x = ...` is rewritten to a single
  // witness.
  ["A \\cup {1}", "SUBSET (0..3)", true],
  ["{m % 2 : m \\in A \\ {1}} \\cup {m \\in B : m > 1}", "SUBSET (0..3)", true],
  ["[r \\in 0..1 |-> {m + r : m \\in A \\cap {0, 2}} \\cup B]", "[0..1 -> SUBSET (0..3)] \\cup {<<{}>>}", true],
  ["[a |-> A, b |-> {m \\in A : m > 0}, c |-> 1]", "[a : SUBSET (0..2), b : SUBSET (0..2), c : 0..1]", true],
  ["(0..2) \\ A", "SUBSET (0..3)", false],
  ["A \\cap B", "SUBSET (0..3)", false],
  ["{a + b : a, b \\in A}", "SUBSET (0..4)", false],
  ["{m \\in A : m + 1 \\in A}", "SUBSET (0..3)", false],
])("the greatest witness decides x = %s", (image, values, isRewritten) => {
  const lines = ["VARIABLE x", `Init == x \\in ${values}`, "Next == x' = x"];
  const inv = `Inv == \\E A, B \\in SUBSET (0..2) : x = ${image}`;
  const { problem } = pose(modelOfLines([...lines, inv], "INIT Init NEXT Next"));
  const written = problem?.program.definitions.find(({ name }) => name === "Inv")?.body;
  if (problem?.init == null || written === undefined) throw new Error("the row is a spec");
  const rewritten = withGreatestWitness(problem.program, written);
  const evaluator = createEvaluator(problem.program);
  const truths = new Set<string>();
  evaluator.visitInitial(problem.init, (state) => {
    const copy = [...state];
    truths.add(`${evaluator.state(written, copy)} ${evaluator.state(rewritten, copy)}`);
  });
  expect(rewritten !== written).toBe(isRewritten);
  // the two formulas always agree, and both truth values occur
  expect(truths).toEqual(new Set(["true true", "false false"]));
});
