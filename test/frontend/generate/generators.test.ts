// Gen of the module Apalache: what it is taken for, by its uses, and what is found with it.
import { expect, test } from "vitest";
import { Budget } from "../../../src/runtime/index.ts";
import { checkBounded } from "../../../src/engines/bmc/index.ts";
import { infinityAsLimit } from "../../../src/semantics/verdict/limit-verdict.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { withGenerators } from "../../../src/frontend/generate/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { bounded } from "../../commands/portfolio/alone.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { verdictOf } from "../../../src/semantics/verdict/conclude.ts";

const config = "INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n";

async function check(module: string): Promise<readonly string[]> {
  const { problem, diagnostics } = withGenerators(
    problemOf(`---- MODULE Spec ----\nEXTENDS Integers, Sequences, FiniteSets, Apalache\n${module}\n====`, config),
  );
  const report = await checkBounded(
    problem,
    {
      length: 2,
      maxErrors: 1,
      view: null,
      seed: 1,
      solver: "auto",
      encoding: "auto",
      budget: new Budget({ timeoutSeconds: 60 }),
    },
    silentReporter,
  );
  const verdict = verdictOf(infinityAsLimit(report));
  const depth =
    "trace" in verdict && verdict.trace !== null
      ? verdict.trace.states.length - 1
      : "depth" in verdict
        ? verdict.depth
        : "";
  const taken = diagnostics.map((d) => /ranges over (.*), as inferred/.exec(d.message)?.[1] ?? d.message);
  const refused =
    verdict.kind === "unknown" ? [/Gen, where (.*?) \(write/.exec(verdict.detail)?.[1] ?? verdict.detail] : [];
  return [`${verdict.kind} ${depth}`, ...taken, ...refused];
}

/** Init (the rest does nothing), Inv, and what comes of it: the verdict, then what each Gen is taken for, or why it is
 *  refused. */
const rows: readonly (readonly [init: string, inv: string, ...expected: string[]])[] = [
  ["x = Gen(1)", "x # 7", "violated 0", "Int"],
  ["x = Gen(1)", "x[1] # 7", "violated 0", "[{1} -> Int]"],
  ["x = Gen(1)", "x = <<>>", "holds 2", "{<<>>}"],
  ["x = Gen(1 + 1)", "x # {5, 6}", "violated 0", "{x \\in SUBSET Int : Cardinality(x) <= n}"],
  ["x = Gen(1)", "x < 0 \\/ x >= 0", "holds 2", "Int"],
  ["x = Gen(3)", "Cardinality(x) < 3 \\/ 2 \\notin x", "violated 0", "{x \\in SUBSET Int : Cardinality(x) <= 3}"],
  ["x = Gen(2)", "Cardinality(x) < 3 \\/ 2 \\notin x", "holds 2", "{x \\in SUBSET Int : Cardinality(x) <= 2}"],
  [
    "x := Gen(2) /\\ TypeOK",
    'x # {[kind |-> "b", to |-> 4]}',
    "violated 0",
    "{x \\in SUBSET [kind : STRING, to : Int] : Cardinality(x) <= 2}",
  ],
  [
    'x = Gen(2) /\\ x \\in SUBSET [kind : {"a", "b"}, to : Int]',
    "\\A m \\in x : m.to # 4",
    "violated 0",
    "{x \\in SUBSET [kind : STRING, to : Int] : Cardinality(x) <= 2}",
  ],
  ["x = Gen(3)", "Len(x) < 3 \\/ x[3] < x[1]", "violated 0", "{x \\in Seq(Int) : Len(x) <= 3}"],
  ["x = Gen(2)", "Len(x) < 3 \\/ x[3] < x[1]", "holds 2", "{x \\in Seq(Int) : Len(x) <= 2}"],
  ["x = Gen(2)", "Append(x, TRUE) # <<FALSE, TRUE, TRUE>>", "violated 0", "{x \\in Seq(BOOLEAN) : Len(x) <= 2}"],
  [
    "x = Gen(2)",
    'x \\in [{"p", "q"} -> 1..3] => x["p"] = 2 \\/ x["q"] # 2',
    "violated 0",
    "UNION {[d -> Int] : d \\in {x \\in SUBSET STRING : Cardinality(x) <= 2}}",
  ],
  [
    "x = Gen(1)",
    'x \\in [{"p", "q"} -> 1..3] => x["p"] = 2',
    "holds 2",
    "UNION {[d -> Int] : d \\in {x \\in SUBSET STRING : Cardinality(x) <= 1}}",
  ],
  ["x = Gen(1)", 'x \\in {"a"} \\X Int => x[2] < 5', "violated 0", "STRING \\X Int"],
  ["LET g == Gen(2) IN x = g \\cup {0}", "x # {0, 5, 6}", "violated 0", "{x \\in SUBSET Int : Cardinality(x) <= 2}"],
  ["\\E g \\in {Gen(2)} : x = g \\cup {0}", "x # {0, 5, 6}", "violated 0", "{x \\in SUBSET Int : Cardinality(x) <= 2}"],
  // inside a value
  ["x = [k \\in {1, 2} |-> Gen(1)]", "x[1] + 1 # x[2]", "violated 0", "Int"],
  ["x = [i \\in {1, 2}, j \\in {3, 4} |-> Gen(1)]", "x[1, 3] + 1 # x[1, 4]", "violated 0", "Int"],
  ["x = [i \\in {1, 2} |-> [j \\in {3} |-> Gen(1)]]", "x[1][3] + 1 # x[2][3]", "violated 0", "Int"],
  ["x = {k + Gen(1) : k \\in {1, 2}}", "Cardinality(x) = 2", "violated 0", "Int"],
  ["x = [a |-> Gen(1), b |-> Gen(1)]", "x.a # 5 \\/ x.b", "violated 0", "Int", "BOOLEAN"],
  ["x = [<<0, 0>> EXCEPT ![1] = @ + Gen(1)]", "x[2] = 0", "holds 2", "Int"],
  ["x = LET g == Gen(1) IN <<g, g>>", "x[1] - x[2] = 0", "holds 2", "Int"],
  ["x = <<Entry(1), Entry(2)>>", "x[1].n + 1 # x[2].n", "violated 0", "Int"],
  ["x = [k \\in {1, 2} |-> Entry(k)]", "x[2].id = 2 /\\ x[1].n * 0 = 0", "holds 2", "Int"],
  ["x \\in {0} \\cup Gen(2)", "x # 7", "violated 0", "{x \\in SUBSET Int : Cardinality(x) <= 2}"],
  ["x = Gen(100)", "Len(x) < 100 \\/ x[100]", "violated 0", "{x \\in Seq(BOOLEAN) : Len(x) <= 100}"],
  // a choice from a generated set
  [
    "x \\in Gen(9)",
    "Len(x) < 2 \\/ x[1] < x[2]",
    "violated 0",
    "{x \\in SUBSET {x \\in Seq(Int) : Len(x) <= 9} : Cardinality(x) <= 9}",
  ],
  ["\\E g \\in Gen(2) : x = g + 1", "x # 7", "violated 0", "{x \\in SUBSET Int : Cardinality(x) <= 2}"],
  ["x = 1 \\/ x \\in Gen(0)", "x = 1", "holds 2", "{x \\in SUBSET Int : Cardinality(x) <= 0}"],
  // few elements of a large set
  ["x \\in {s \\in SUBSET ((1..20) \\X (1..20)) : Cardinality(s) <= 3}", "Cardinality(x) < 4", "holds 2"],
  [
    "x \\in {s \\in SUBSET ((1..20) \\X (1..20)) : Cardinality(s) <= 3}",
    "x # {<<1, 1>>, <<20, 20>>, <<7, 3>>}",
    "violated 0",
  ],
  ["x \\in {s \\in SUBSET ((1..20) \\X (1..20)) : Cardinality(s) <= 3}", "x # {<<20, 20>>}", "violated 0"],
  ["x \\in {s \\in SUBSET ((1..20) \\X (1..20)) : Cardinality(s) <= 3}", "x # {}", "violated 0"],
  ["x = Gen(1)", "TRUE", "unknown -1", "its type cannot be inferred"],
  ["x = Gen(1)", "Cardinality(x) < 2", "unknown -1", "its element type cannot be inferred"],
  [
    "x = Gen(1)",
    'x = 1 \\/ x = "a"',
    "unknown -1",
    "its uses have conflicting types: a string or model value, and an integer",
  ],
  ["x = Gen(1)", "x \\in STRING", "holds 2", "STRING"],
  [
    "x = Gen(2)",
    "\\A k \\in DOMAIN x : k < 500 \\/ x[k]",
    "violated 0",
    "UNION {[d -> BOOLEAN] : d \\in {x \\in SUBSET Int : Cardinality(x) <= 2}}",
  ],
  // each use of a parameter has its own value, as in Apalache
  ["x = Pair(Gen(1))", "x[1] - x[2] = 0", "violated 0", "Int"],
  ["LET Set(v) == x = <<v, v>> IN Set(Gen(1))", "x[1] - x[2] = 0", "violated 0", "Int"],
  ["x = LET Same(v) == LET w == v IN <<w, w>> IN Same(Gen(1))", "x[1] - x[2] = 0", "holds 2", "Int"],
  ["LET g == Gen(1) IN x = Pair(g)", "x[1] - x[2] = 0", "holds 2", "Int"],
  ["x = \\A i \\in {1, 2} : i = Gen(1)", "~x", "violated 0", "Int"],
  ["x = IF TRUE THEN [i \\in 1..(1 + 1) |-> 1 + Gen(1)] ELSE <<>>", "x[1] = x[2]", "violated 0", "Int"],
  ["x = [i \\in {1, 2} |-> [j \\in 1..i |-> 1 + Gen(1)]]", "x # <<<<5>>, <<6, 7>>>>", "violated 0", "Int"],
];

test.each(rows)("%s, where %s", async (init, inv, ...expected) => {
  const typed = init.includes("TypeOK") ? 'TypeOK == \\A m \\in x : m.kind \\in {"a", "b"} /\\ m.to \\in Int\n' : "";
  const entry = init.includes("Entry") ? "Entry(id) == [id |-> id, n |-> Gen(1)]\n" : "";
  const pair = "Pair(v) == <<v, v>>\n";
  expect(
    await check(`VARIABLE x\n${typed}${entry}${pair}Init == ${init}\nNext == UNCHANGED x\nInv == ${inv}`),
  ).toStrictEqual(expected);
});

test("Gen is not a choice if it is in an invariant", async () => {
  const [verdict] = await check("VARIABLE x\nInit == x = 1\nNext == UNCHANGED x\nInv == x = 1 + Gen(1)");
  expect(verdict).toBe("unknown -1");
});

const uses = (next: string, inv: string): string => String.raw`VARIABLE x
Is == x = Gen(1)
IsInside == x = 1 + Gen(1)
Coin == LET g == Gen(1) IN g > 0
Jump == x' = Gen(1)
Do(A) == x > 0 /\ A
Not(A) == ~A
Init == x = 1
Next == ${next}
Inv == ${inv}`;

test.each([
  ["UNCHANGED x", "x = Gen(1)"],
  ["UNCHANGED x", "LET g == Gen(1) IN g > x"],
  ["UNCHANGED x", "\\E g \\in {Gen(1)} : g > x"],
  ["UNCHANGED x", "Do(Is)"],
])("no \\E chooses a Gen that has to hold for all values: %s, where %s", async (next, inv) => {
  expect((await check(uses(next, inv)))[0]).toMatch(/^unknown/);
});

test.each([
  ["Do(Jump)", "x = 1", "violated 1"],
  ["~Is /\\ x' = 2", "x = 1", "violated 1"],
  ["Not(IsInside) /\\ x' = 2", "x = 1", "violated 1"],
  ["LET P == x = 1 + Gen(1) IN (P => FALSE) /\\ x' = 2", "x = 1", "violated 1"],
  ["IF Coin THEN UNCHANGED x ELSE x' = 2", "x = 1", "violated 1"],
  ["x' = IF Coin THEN 1 ELSE 2", "x = 1", "violated 1"],
  ["Jump /\\ x' > 0", "ENABLED Jump", "holds 2"],
])("Gen is a choice in %s, where %s", async (next, inv, expected) => {
  expect((await check(uses(next, inv)))[0]).toBe(expected);
});

/** The verdict of the command for a variable with an annotation. */
async function annotated(comment: string, init: string, inv: string): Promise<string> {
  const text = `---- MODULE Spec ----\nEXTENDS Integers, FiniteSets, Apalache\nVARIABLE\n${comment}\nx
Init == ${init}\nNext == UNCHANGED x\nInv == ${inv}\n====`;
  const model = readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": text, "Spec.cfg": config }));
  return (await bounded(model, { length: 0 })).verdict.kind;
}

test.each([
  "\\* @type: Set({ id: Int });",
  "\\* @type: Set([id: Str, flag: Bool]);",
  "\\* @type: Set({ id: PROC,  \\* who; me\n\\* n: Int });",
  "(* @typeAlias: item = {\n  \\* in grams; at least one\n  weight: Int \\* net\n};\n@type: Set($item); *)",
  "(*\n\\* @type: Set(\n\\*   Int);\n*)",
])("every command takes the type of Gen from %j", async (comment) => {
  expect(await annotated(comment, "x = Gen(2)", "Cardinality(x) < 2")).toBe("violated");
});

test.each([
  ["Seq(Int)", "x = <<>>"],
  ["Seq(Int)", "x = <<>> \\/ DOMAIN x = {1}"],
  ["{ a: Int, b: Bool }", 'x.a > 0 => DOMAIN x = {"a"}'],
  ["Set({ a: Int, b: Bool })", "\\A m, n \\in x : m.a + 0 = n.a => m = n"],
  ["Set(<<Int, Str>>)", "\\A m, n \\in x : m[1] + 0 = n[1] => m = n"],
])("Gen has the whole structure of the annotation %s, although its uses show less: %s", async (type, inv) => {
  expect(await annotated(`\\* @type: ${type};`, "x = Gen(2)", inv)).toBe("violated");
});

const oldRecords = "\\* @type: Set([kind: Str, n: Int, ok: Bool]);";
const messages = '[kind : {"ask"}, n : Int] \\cup [kind : {"answer"}, ok : BOOLEAN]';

test.each([
  [`x \\subseteq ${messages}`, 'x # {[kind |-> "ask", n |-> 700], [kind |-> "answer", ok |-> TRUE]}', "violated"],
  [`x \\subseteq ${messages}`, '\\A m \\in x : m.kind = "ask" => m.n < m.n + 1', "holds"],
  [`x \\subseteq ${messages}`, "Cardinality(x) < 3", "holds"],
  [
    'x # {[kind |-> "ask", n |-> 1], [kind |-> "answer", ok |-> TRUE]}',
    '\\A m \\in x : m.kind = "ask" => m.n * 0 = 0',
    "holds",
  ],
  ["TRUE", `x \\subseteq ${messages}`, "violated"],
  ["TRUE", 'x # {[kind |-> "ask", n |-> 700]}', "violated"],
])("a generated set has records with different fields: %s, where %s", async (typed, inv, expected) => {
  expect(await annotated(oldRecords, `x = Gen(2) /\\ ${typed}`, inv)).toBe(expected);
});

test("nested sets of narrow integers are chosen, not enumerated", async () => {
  const boxes = "x = Gen(3) /\\ x \\in [1..2 -> SUBSET [row : 1..8, col : 1..8]]";
  expect(await annotated("", boxes, "\\A c \\in x[1] : c.row <= 8")).toBe("holds");
  expect(await annotated("", boxes, "Cardinality(x[1]) < 3")).toBe("violated");
  const nested = "x = Gen(2) /\\ \\A a \\in x : \\A b \\in a : \\A c \\in b : c.by \\in 0..3 /\\ c.d \\in 1..3";
  const type = "\\* @type: Set(Set(Set({ by: Int, d: Int })));";
  expect(await annotated(type, nested, "\\A a \\in x : \\A b \\in a : Cardinality(b) <= 2")).toBe("holds");
  expect(await annotated("", nested, "Cardinality(UNION UNION x) < 8")).toBe("violated");
});

test("a step may generate, and uses in other formulas count", async () => {
  const module =
    "VARIABLES x, y\nInit == x = {} /\\ y = 0\nAdd == x' = Gen(2) /\\ y' = y + 1\nNext == Add /\\ x' # x\nInv == y < 2 \\/ \\E n \\in x : n > 3\nWith(n) == x = {<<n, n + 1>>}";
  expect(await check(module)).toStrictEqual(["violated 2", "{x \\in SUBSET Int : Cardinality(x) <= 2}"]);
});

test("a definition that is not checked counts where nothing else does", async () => {
  const module = (init: string): string =>
    `VARIABLE x\nTypeOK == x \\in SUBSET {"a", "b"}\nInit == ${init}\nNext == UNCHANGED x\nInv == TRUE`;
  expect(await check(module("x = Gen(2)"))).toStrictEqual(["holds 2", "{x \\in SUBSET STRING : Cardinality(x) <= 2}"]);
  expect(await check(module("x = Gen(2) /\\ x > 0"))).toStrictEqual(["holds 2", "Int"]);
});

test("an operator of the user's own is not a generator", async () => {
  const { problem, diagnostics } = withGenerators(
    problemOf(
      "---- MODULE Spec ----\nEXTENDS Integers\nVARIABLE x\nGen(n) == n + 1\nInit == x = Gen(1)\nNext == UNCHANGED x\nInv == x = 2\n====",
      config,
    ),
  );
  expect(diagnostics).toStrictEqual([]);
  expect(problem.program.definitions.some((d) => d.name === "Gen")).toBe(true);
});
