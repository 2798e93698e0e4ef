// A false `\in` or `\subseteq` is explained down to the part of the value that is outside its set.
import { expect, test } from "vitest";
import { check, memoryHost, readModel, toText } from "../../../src/index.ts";

const types = String.raw`---- MODULE Types ----
EXTENDS Integers, Sequences
CONSTANT Node
LOCAL Terms == 0..2
Entry == [term : Terms, value : {"x", "y"}]
Message == [type : {"vote"}, src : Node, term : Terms]
      \cup [type : {"ack"}, src : Node, term : Terms]
      \cup [type : {"append"}, src : Node, entries : Seq(Entry)]
====`;

/** Returns the section "Failure" of a plain check of `claim`, in the state in which v is `value`. */
async function failure(value: string, claim: string, config = ""): Promise<readonly string[]> {
  const spec = String.raw`---- MODULE M ----
EXTENDS Integers, Sequences, TLC
CONSTANTS a, b
VARIABLE v
Node == {a, b}
Small == Nat
Few == 0..1
T == INSTANCE Types
Init == v = ${value}
Next == UNCHANGED v
TypeOK == ${claim}
====`;
  const cfg = `CONSTANTS a = a b = b ${config} INIT Init NEXT Next INVARIANT TypeOK`;
  const model = await readModel({ spec: "M.tla" }, memoryHost({ "M.tla": spec, "Types.tla": types, "M.cfg": cfg }));
  const text = toText(await check(model, { engines: ["explore"], workers: 1 }), {
    color: false,
    width: 100,
    brief: true,
  });
  expect(text).toContain("Invariant TypeOK is violated");
  const lines = (text.split("Failure in state 1\n")[1] ?? "").split("\n\n")[0];
  return lines.split("\n").flatMap((line) => line.trim() || []);
}

test.each<[value: string, claim: string, sentences: readonly string[]]>([
  [
    '{[kind |-> "m", index |-> i] : i \\in 0..5}',
    'v \\subseteq [kind : {"m"}, index : 0..3]',
    ['v contains e = [kind |-> "m", index |-> 4] (and 1 more)', "e.index = 4 is not in 0..3"],
  ],
  ["{1, 7}", "v \\subseteq Few", ["v contains 7, which is not in Few = {0, 1}"]],
  ["-1..2000", "v \\in SUBSET Nat", ["v contains -1, which is not in Nat"]],
  ["[n \\in Node |-> IF n = a THEN 0 ELSE -1]", "v \\in [Node -> Nat]", ["v[b] = -1 is not in Nat"]],
  ["[i \\in 1..2000 |-> 1999 - i]", "v \\in [1..2000 -> 0..1000000000]", ["v[2000] = -1 is not in 0..1000000000"]],
  ["(a :> 0)", "v \\in [Node -> Nat]", ["v lacks the key b"]],
  ["<<0, 0, 0>>", "v \\in [1..2 -> Nat]", ["v has the extra key 3"]],
  ["[n \\in Node |-> <<0, 2>>]", "v \\in [Node -> Seq(Few)]", ["v[a][2] = 2 is not in Few = {0, 1}"]],
  ["[n \\in Node |-> {0, 2}]", "v \\in [Node -> SUBSET (0..1)]", ["v[a] contains 2, which is not in 0..1"]],
  ["<<a, 5>>", "v \\in Node \\X (0..1)", ["v[2] = 5 is not in 0..1"]],
  ["[x |-> 0, why |-> 0]", "v \\in [x : Nat, y : Nat]", ["v lacks the field y", "v has the extra field why"]],
  ["[x |-> 5]", "v \\in [x : Few] \\cup {a}", ["v.x = 5 is not in Few = {0, 1}"]],
  ["[x |-> 0]", "v \\in [x : Nat \\ {0}]", ["v.x = 0 is not in Nat \\ {0}"]],
  ["[x |-> 3]", "v \\in [x : {n \\in Nat : n < 2}]", ["v.x = 3 does not satisfy n < 2"]],
  [
    "<<0, 9>>",
    "v \\in UNION {[1..n -> Few] : n \\in 0..3}",
    ["the nearest alternative for v is [1..2 -> Few]", "v[2] = 9 is not in Few = {0, 1}"],
  ],
  [
    '{[type |-> "ack", src |-> a, term |-> 3]}',
    "v \\subseteq T!Message",
    [
      'v contains e = [type |-> "ack", src |-> a, term |-> 3]',
      'the nearest alternative for e is [type : {"ack"}, src : Node, term : Terms]',
      "e.term = 3 is not in Terms = {0, 1, 2}",
    ],
  ],
  [
    '[type |-> "append", src |-> a, entries |-> <<[term |-> 0, value |-> "z"]>>]',
    "v \\in T!Message",
    [
      'the nearest alternative for v is [type : {"append"}, src : Node, entries : Seq(Entry)]',
      'v.entries[1].value = "z" is not in {"x", "y"}',
    ],
  ],
  [
    '[type |-> "Ack", src |-> a]',
    'v \\in [type : {"go", "stop"}] \\cup [type : {"ack"}, src : Node]',
    ['the nearest alternative for v is [type : {"ack"}, src : Node]', 'v.type = "Ack" is not in {"ack"}'],
  ],
  [
    "{[s |-> {<<4>>}]}",
    "v \\subseteq [s : SUBSET Seq(0..1)]",
    ["v contains e = [s |-> {<<4>>}]", "e.s contains e2 = <<4>>", "e2[1] = 4 is not in 0..1"],
  ],
])("%s: %s", async (value, claim, sentences) => {
  expect(await failure(value, claim)).toEqual([`fails  ${claim}  M.tla:11`, ...sentences]);
});

test("no line only repeats what the formula says", async () => {
  expect((await failure("{}", "\\A n \\in {a} : n \\in v \\ {b}")).at(-1)).toBe("a is not in v = {}");
  expect((await failure('"z"', 'v \\in {"y", "x"}')).slice(1)).toEqual(['v = "z"']);
});

test("an overridden set is explained by its replacement", async () => {
  const [, sentence] = await failure("<<2>>", "v \\in Seq(Small)", "Small <- Few");
  expect(sentence).toBe("v[1] = 2 is not in Small = {0, 1}");
});

test("a conjunct without a name is quoted with its line", async () => {
  expect(await failure("2", "v > 0 /\\ v \\in 0..1")).toEqual([
    "fails  v \\in 0..1  M.tla:11",
    "v = 2",
    "0..1 = {0, 1}",
  ]);
  expect(await failure("2", "v < 0")).toEqual(["fails  v < 0  M.tla:11", "v = 2"]);
});
