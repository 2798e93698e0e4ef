// A project's copy of a library module does not hide the operators that TLC or Apalache override by name.
import { expect, test } from "vitest";
import { check, exitCodeOf, memoryHost } from "../../src/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { module } from "../apps/cli/talus.ts";

const generated = "x = Gen(2) /\\ x \\subseteq {1}";
const fold = "RECURSIVE ApaFoldSet(_, _, _)\nApaFoldSet(Op(_, _), v, S) == v";

/** Columns: the module's name, the project's copy of it, how the spec imports it, Init, and the outcome.
 *
 *  `Own` is the value that the copy's definition gives. So "12 N214" means that the built-in operator was used:
 *  `x = Own` is violated (exit code 12), with a note about the replacement. "0" means that the copy was used. */
test.each([
  ["Apalache", "Gen(bound) == {}\nOwn == {}", "EXTENDS Apalache", generated, "12 N214"],
  ["Apalache", "Gen(bound) == {}\nOwn == {}", "LOCAL INSTANCE Apalache", generated, "12 N214"],
  ["Apalache", "Gen(n) == {}", "A == INSTANCE Apalache\nOwn == {}", generated.replace("Gen", "A!Gen"), "12 N214"],
  ["Apalache", "Guess(S) == CHOOSE e \\in S : TRUE\nOwn == 1", "EXTENDS Apalache", "x = Guess({1, 2})", "12 N214"],
  ["Apalache", `${fold}\nOwn == 0`, "EXTENDS Apalache", "x = ApaFoldSet(LAMBDA a, b : b, 0, {1})", "12 N214"],
  ["Json", 'ToJson(v) == IF v = 1 THEN "" ELSE "?"\nOwn == ""', "EXTENDS Json", "x = ToJson(1)", "12 N214"],
  ["IOUtils", "atoi(s) == 0\nOwn == 0", "EXTENDS IOUtils", 'x = atoi("7")', "12 N214"],
  [
    "SequencesExt",
    "IsPrefix(s, t) == TRUE\nOwn == TRUE",
    "EXTENDS SequencesExt",
    "x = IsPrefix(<<1>>, <<>>)",
    "12 N214",
  ],
  // a real definition, another signature, and another module's Gen are the project's own
  ["Variants", "Variant(t, v) == <<t, v>>\nOwn == <<1, 2>>", "EXTENDS Variants", "x = Variant(1, 2)", "0"],
  ["Apalache", "Gen(a, b) == {}\nOwn == {}", "EXTENDS Apalache", "x = Gen(1, 2)", "0"],
  ["Mine", "Gen(n) == {}\nOwn == {}", "EXTENDS Mine", generated, "0"],
])("a copy of %s that defines %j, imported by %j", async (name, copy, imports, init, outcome) => {
  const host = memoryHost({
    [`${name}.tla`]: module(name, copy),
    "M.tla": module("M", imports, "VARIABLE x", `Init == ${init}`, "Next == x' = x", "Inv == x = Own"),
    "M.cfg": "INIT Init NEXT Next INVARIANT Inv",
  });
  const model = readModel({ spec: "M.tla" }, host);
  const answer = await check(model, { engines: ["bounded"], length: 0, workers: 1 });
  expect([exitCodeOf(answer), ...model.diagnostics.map(({ code }) => code)].join(" ")).toBe(outcome);
});

const setFold = String.raw`RECURSIVE ApaFoldSet(_, _, _)
ApaFoldSet(G(_, _), z, T) == IF T = {} THEN z ELSE LET w == CHOOSE e \in T : TRUE IN LET U == T \ {w} IN ApaFoldSet(G, G(z, w), U)`;
const seqFold = `RECURSIVE ApaFoldSeqLeft(_, _, _)
ApaFoldSeqLeft(G(_, _), z, q) == IF q = <<>> THEN z ELSE LET h == Head(q) IN ApaFoldSeqLeft(G, G(z, h), Tail(q))`;
const repeat = `EXTENDS Integers
RECURSIVE Repeat(_, _, _)
Repeat(G(_, _), k, z) == IF k <= 0 THEN z ELSE G(Repeat(G, k - 1, z), k)`;
const mapFold = String.raw`MapThenFoldSet(G(_, _), z, M(_), C(_), T) ==
  LET go[U \in SUBSET T] == IF U = {} THEN z ELSE LET w == C(U) IN G(M(w), go[U \ {w}]) IN go[T]`;
const ofSet = "ApaFoldSet(Digits, 0, {1, 2, 3})";
const ofSequence = "ApaFoldSeqLeft(Digits, 0, <<1, 2, 3>>)";
const ofMap = String.raw`MapThenFoldSet(Digits, 0, LAMBDA e : e + 1, LAMBDA S : CHOOSE e \in S : TRUE, {1, 2})`;
const ownHead = "S == INSTANCE Sequences\nHead(q) == 7\nTail(q) == S!Tail(q)";

/** The value is that of the copy's definition, whether it is replaced (N214) or not. */
test.each([
  ["Apalache", setFold, ofSet, 123, "N214"],
  ["Apalache", `LOCAL INSTANCE Sequences\n${seqFold}`, ofSequence, 123, "N214"],
  ["Apalache", repeat, "Repeat(Digits, 3, 0)", 123, "N214"],
  ["Folds", mapFold, ofMap, 50, "N214"],
  ["Apalache", setFold.replace("G(z, w)", "G(w, z)"), ofSet, 60, "N261"],
  ["Apalache", setFold.replace(": TRUE", String.raw`: e = 3 \/ 3 \notin T`), ofSet, 312, "N261"],
  ["Apalache", setFold.replace("T = {}", "T = {3}"), ofSet, 12, "N261"],
  ["Apalache", `${ownHead}\n${seqFold}`, ofSequence, 777, "N261"],
  ["Apalache", repeat.replace("k <= 0", "k <= 1"), "Repeat(Digits, 3, 0)", 23, "N261"],
  ["Folds", mapFold.replace("M(w)", "M(C(T))"), ofMap, 40, "N261"],
])("a fold in a copy of %s keeps its meaning: %s", async (name, copy, call, value, code) => {
  const lines = ["VARIABLE x", "Digits(a, d) == 10 * a + d", `Init == x = ${call}`, "Next == x' = x"];
  const host = memoryHost({
    [`${name}.tla`]: module(name, copy),
    "M.tla": module("M", `EXTENDS Integers, ${name}`, ...lines, `Inv == x = ${value}`),
    "M.cfg": "INIT Init NEXT Next INVARIANT Inv",
  });
  const model = readModel({ spec: "M.tla" }, host);
  const answer = await check(model, { engines: ["bounded"], length: 0, workers: 1 });
  expect([exitCodeOf(answer), ...model.diagnostics.map((one) => one.code)]).toEqual([0, code]);
});
