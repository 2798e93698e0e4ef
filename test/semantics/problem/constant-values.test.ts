// Constant expressions that are too large to encode are evaluated explicitly.
import { expect, test } from "vitest";
import { constantValues } from "../../../src/semantics/problem/constant-values.ts";
import { printValue } from "../../../src/core/value/print.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { bounded } from "../../commands/portfolio/alone.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

const moduleOf = (definitions: readonly string[]): string =>
  ["---- MODULE Spec ----", "EXTENDS Integers, Sequences, TLC", "VARIABLE x", ...definitions, "====", ""].join("\n");

const many = "[1..8 -> 1..4]"; // 65,536 functions

// Columns: an expression, and its value, or null if `constantValues` must decline it.
test.each([
  ["3 + 4", "7"],
  [`(CHOOSE f \\in ${many} : f[8] = 3)[8]`, "3"],
  [`CHOOSE f \\in ${many} : f[8] = 5`, null], // no element
  ["x", null],
  ["x'", null],
  ["RandomElement(1..3)", null],
  ["TLCEval(RandomElement(1..3))", null],
  ['TLCGet("level")', null],
  ["Int", null],
  ["\\A f \\in [1..20 -> 1..20] : f[1] > 0", null], // takes too long
  ["LET RECURSIVE F(_) F(n) == IF n < 2 THEN n ELSE F(n - 1) + F(n - 2) IN F(90)", null],
  ['LET RECURSIVE F(_) F(s) == IF s = "" THEN 0 ELSE F(s \\o s) IN F("a")', null],
])("the constant value of %s is %s", (text, expected) => {
  const { program } = problemOf(
    moduleOf([`E == ${text}`, "Init == x = 1", "Next == x' = 1"]),
    "INIT Init\nNEXT Next\n",
  );
  const definition = program.definitions.find((d) => d.name === "E") ?? expect.unreachable("E is defined");
  const value = constantValues(program, 0.2)(definition.body);
  expect(value === null ? null : printValue(value)).toBe(expected);
});

// Columns: the definitions, and the verdict. x alternates between 1 and 2, and Sum(600) is 180300.
test.each([
  [[`Least == CHOOSE f \\in ${many} : \\A i \\in 1..8 : f[i] > 2`, "Inv == Least[x] = 3"], "holds"],
  [[`Least == CHOOSE f \\in ${many} : \\A i \\in 1..8 : f[i] > 2`, "Inv == Least[x] = x + 2"], "violated"],
  [["RECURSIVE Sum(_)", "Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)", "Inv == x + Sum(600) < 180303"], "holds"],
  [["RECURSIVE Sum(_)", "Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)", "Inv == x + Sum(600) < 180302"], "violated"],
  [[`Inv == x < 3 /\\ \\E f \\in ${many} : f[8] = 4`], "holds"],
  [[`Inv == \\E f \\in ${many} : f[8] = x + 1`], "unknown"], // depends on the state
])("the bounded search evaluates large constant expressions: %j", async (definitions, expected) => {
  const text = moduleOf([...definitions, "Init == x = 1", "Next == x' = 3 - x"]);
  const model = readModel({ spec: "Spec.tla", invariants: ["Inv"] }, memoryHost({ "Spec.tla": text }));
  expect((await bounded(model, { length: 2 })).verdict.kind).toBe(expected);
});
