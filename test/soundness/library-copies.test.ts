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
const seqFold = `LOCAL INSTANCE Sequences
RECURSIVE ApaFoldSeqLeft(_, _, _)
ApaFoldSeqLeft(G(_, _), z, q) == IF q = <<>> THEN z ELSE LET h == Head(q) IN ApaFoldSeqLeft(G, G(z, h), Tail(q))`;
const repeat = `EXTENDS Integers
RECURSIVE Repeat(_, _, _)
Repeat(G(_, _), k, z) == IF k <= 0 THEN z ELSE G(Repeat(G, k - 1, z), k)`;
const mapFold = String.raw`MapThenFoldSet(G(_, _), z, M(_), C(_), T) ==
  LET go[U \in SUBSET T] == IF U = {} THEN z ELSE LET w == C(U) IN G(M(w), go[U \ {w}]) IN go[T]`;
const ofSet = "ApaFoldSet(Digits, 0, {1, 2, 3})";
const ofSequence = "ApaFoldSeqLeft(Digits, 0, <<1, 2, 3>>)";

const last = "LAMBDA a, d : d";

function modelOf(name: string, copy: string, lines: readonly string[], config = "") {
  const host = memoryHost({
    [`${name}.tla`]: module(name, copy),
    "M.tla": module("M", `EXTENDS Integers, Sequences, ${name}`, "VARIABLE x", "Digits(a, d) == 10 * a + d", ...lines),
    "M.cfg": `INIT Init NEXT Next INVARIANT Inv ${config}`,
  });
  return readModel({ spec: "M.tla" }, host);
}

const search = (model: ReturnType<typeof modelOf>, length: number) =>
  check(model, { engines: ["bounded"], length, workers: 1 });

/** The value is that of the copy's definition, whether it is evaluated as a fold or as written. */
test.each([
  ["Apalache", setFold, ofSet, 123, []],
  ["Apalache", seqFold, ofSequence, 123, []],
  ["Apalache", setFold.replace("G(z, w)", "G(w, z)"), ofSet, 60, ["N261"]],
  ["Apalache", setFold.replace(": TRUE", String.raw`: e = 3 \/ 3 \notin T`), ofSet, 312, ["N261"]],
  ["Apalache", setFold.replace("T = {}", "T = {3}"), ofSet, 12, ["N261"]],
  // an accumulator that nothing uses may be undefined
  ["Apalache", setFold, `ApaFoldSet(${last}, Head(<<>>), {1, 2})`, 2, []],
  ["Apalache", setFold, String.raw`ApaFoldSet(LAMBDA a, d : 6 \div d, 0, {0, 2})`, 3, []],
  ["Apalache", setFold, String.raw`ApaFoldSet(${last}, CHOOSE n : n = 0, {1})`, 1, []],
  ["Apalache", seqFold, `ApaFoldSeqLeft(${last}, Head(<<>>), <<2, 1>>)`, 1, []],
  ["Apalache", repeat, String.raw`Repeat(${last}, 2, 1 \div 0)`, 2, []],
  ["Folds", mapFold, String.raw`MapThenFoldSet(${last}, 5, LAMBDA e : Head(<<>>), LAMBDA S : 1, {1})`, 5, []],
])("a fold in a copy of %s keeps its meaning: %s, in %s", async (name, copy, call, value, codes) => {
  const model = modelOf(name, copy, [`Init == x = ${call}`, "Next == x' = x", `Inv == x = ${value}`]);
  expect([exitCodeOf(await search(model, 0)), ...model.diagnostics.map(({ code }) => code)]).toEqual([0, ...codes]);
});

test("a fold uses the configuration's override of Head", async () => {
  const lines = [`Init == x = ${ofSequence}`, "Next == x' = x", "Inv == x = 777", "Seven(q) == 7"];
  expect(exitCodeOf(await search(modelOf("Apalache", seqFold, lines, "CONSTANT Head <- Seven"), 0))).toBe(0);
});

// the step is possible, since `d'` is x', but the explicit evaluator cannot replay it
test("a step that primes its element is not taken for a deadlock", async () => {
  const lines = ["Init == x = 0", "Next == x' = x + 1 /\\ ApaFoldSet(LAMBDA a, d : d', 0, {x}) > x", "Inv == x < 1"];
  expect(exitCodeOf(await search(modelOf("Apalache", setFold, lines), 1))).toBe(20);
});

test("an undefined accumulator that is used is an error", async () => {
  const lines = ["Init == x \\in 0..1", "Next == x' = x", "Inv == ApaFoldSet(Digits, 1 \\div x, {1}) > 0"];
  const { verdict } = await search(modelOf("Apalache", setFold, lines), 0);
  expect(verdict.kind).toBe("evaluation-error");
});

test.each([
  [setFold, "SUBSET (1..6)", "ApaFoldSet"],
  [seqFold, "UNION {[1..n -> 1..2] : n \\in 0..4}", "ApaFoldSeqLeft"],
])("the usual recursion costs as much as the built-in fold: %s", async (copy, values, name) => {
  const lines = [`Init == x \\in ${values}`, "Next == x' = x", `Inv == ${name}(LAMBDA a, d : a + d, 0, x) < 22`];
  const [own, builtIn] = [copy, `${name}(G(_, _), z, T) == z`].map((text) => modelOf("Apalache", text, lines));
  expect((await search(own, 0)).stats.terms).toBe((await search(builtIn, 0)).stats.terms);
});
