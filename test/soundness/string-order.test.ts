// TLC orders strings by their first occurrence, and Talus alphabetically. A success that depends on it gets W611.
import { expect, test } from "vitest";
import type { Checked } from "../../src/commands/answer/index.ts";
import { check, dfs, explore, induct, prove } from "../../src/index.ts";
import { modelOfLines } from "./model-of-lines.ts";

const names = 'Names == {"zoe", "amy"}';
const files = { "Pick.tla": "---- MODULE Pick ----\nLOCAL Any(S) == CHOOSE s \\in S : TRUE\nOne(S) == Any(S)\n====" };

function modelOf(init: string, next: string, property = "TRUE", section = "INVARIANT") {
  const lines = [
    "VARIABLE x",
    "P == INSTANCE Pick",
    "Q == INSTANCE SequencesExt",
    "F == INSTANCE FiniteSetsExt",
    names,
    `Init == ${init}`,
    `Next == ${next}`,
    `Inv == ${property}`,
  ];
  return modelOfLines(lines, `INIT Init NEXT Next ${section} Inv`, files);
}

const isWarned = ({ warnings }: Checked): boolean => warnings.some(({ code }) => code === "W611");

test.each([
  ["bounded", (model) => check(model, { engines: ["bounded"], length: 2 })],
  ["check", (model) => check(model, { workers: 1 })],
  ["explore", (model) => explore(model, { workers: 1 })],
  ["dfs", (model) => dfs(model, {})],
  ["prove", (model) => prove(model, { workers: 1 })],
  ["induct", (model) => induct(model, { candidate: ["Inv"] })],
] satisfies [string, (model: ReturnType<typeof modelOf>) => Promise<Checked>][])("%s warns", async (_, run) => {
  // TLC chooses "zoe", and reports a violation
  const answer = await run(modelOf('x = "none"', "x' = CHOOSE n \\in Names : TRUE", 'x \\in {"none", "amy"}'));
  expect(["holds", "proved"]).toContain(answer.verdict.kind);
  expect(answer.warnings.filter(({ code }) => code === "W611")).toHaveLength(1);
});

// Columns: the case, whether it depends on the order, and the arguments of `modelOf`.
test.each<[string, boolean, ...Parameters<typeof modelOf>]>([
  ["in Init, behind an INSTANCE", true, "x = P!One(Names)", "x' = x"],
  ["in an invariant", true, "x = Names", "x' = x", 'P!One(x) = "amy"'],
  ["in a temporal property", true, "x = Names", "x' = x", '<>(P!One(x) = "amy")', "PROPERTY"],
  ["computed strings", true, "x = P!One({ToString(i) : i \\in 1..2})", "x' = x"],
  ["strings in tuples", true, "x = P!One({1} \\X Names)", "x' = x"],
  ["the fields of records", true, "x = P!One({[b |-> 1, a |-> 2], [b |-> 2, a |-> 1]})", "x' = x"],
  ["SetToSeq", true, "x = Q!SetToSeq(Names)", "x' = x"],
  ["a fold", true, 'x = F!FoldSet(LAMBDA n, all : n \\o all, "", Names)', "x' = x"],
  ["a fold that counts", false, "x = F!FoldSet(LAMBDA n, all : all + 1, 0, Names)", "x' = x"],
  ["one witness", false, 'x = CHOOSE n \\in Names : n # "amy"', "x' = x"],
  ["an integer decides", false, 'x = P!One({<<1, "zoe">>, <<2, "amy">>})', "x' = x"],
  ["a field that all candidates share", false, "x = (CHOOSE r \\in [n : Names, v : {1}] : TRUE).v", "x' = x"],
  ["only the text of a string", false, "x = <<ToString(Names), P!One(1..2)>>", "x' = x"],
])("%s: %s", async (_, depends, ...spec) => {
  const answer = await explore(modelOf(...spec), { workers: 1 });
  expect(answer.verdict.kind).toBe("holds");
  expect(isWarned(answer)).toBe(depends);
});

test("a violation gets no warning", async () => {
  const answer = await explore(modelOf("x = P!One(Names)", "x' = x", 'x = "zoe"'), { workers: 1 });
  expect([answer.verdict.kind, isWarned(answer)]).toEqual(["violated", false]);
});
