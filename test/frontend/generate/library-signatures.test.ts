// The inference for `Gen` looks into the definitions of Apalache's modules, so each must be as general as its published type.
import { expect, test } from "vitest";
import { pose } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { bounded } from "../../commands/portfolio/alone.ts";

const modelOf = (invariant: string) => {
  const lines = [
    "EXTENDS Integers, Sequences, Apalache, Variants",
    "VARIABLE x",
    "Init == x = Gen(1)",
    "Next == x' = x",
  ];
  const files = {
    "M.tla": ["---- MODULE M ----", ...lines, `Inv == ${invariant}`, "===="].join("\n"),
    "M.cfg": "INIT Init NEXT Next INVARIANT Inv",
  };
  return readModel({ spec: "M.tla" }, memoryHost(files));
};

// Each type variable of the signature has another type, and x gets its own only through the operator.
test.each([
  ["x := 1", "Int"],
  ["x = Guess({1})", "Int"],
  ['x = SetAsFun({<<"a", 1>>})["a"]', "Int"],
  ["x \\in DOMAIN SetAsFun({<<TRUE, 1>>})", "BOOLEAN"],
  ["x = MkSeq(2, LAMBDA i : i > 1)[1]", "BOOLEAN"],
  ["x = Head(MkSeq(2, LAMBDA i : i > 1))", "BOOLEAN"],
  ["x = Head(FunAsSeq([i \\in 1..2 |-> i > 1], 2, 2))", "BOOLEAN"],
  ["x = Skolem(TRUE)", "BOOLEAN"],
  ["x \\in Expand({1})", "Int"],
  ["x = ConstCardinality(TRUE)", "BOOLEAN"],
  ["x = ApaFoldSet(LAMBDA all, n : all /\\ n > 0, TRUE, {1})", "BOOLEAN"],
  ["ApaFoldSet(LAMBDA all, n : all /\\ n > 0, TRUE, {x})", "Int"],
  ["x = ApaFoldSeqLeft(LAMBDA all, n : all /\\ n > 0, TRUE, <<1, 2>>)", "BOOLEAN"],
  ["ApaFoldSeqLeft(LAMBDA all, n : all /\\ n > 0, TRUE, Append(<<>>, x))", "Int"],
  ["x = Repeat(LAMBDA all, i : all /\\ i > 0, 2, TRUE)", "BOOLEAN"],
  ['Variant("A", x) \\in {Variant("A", 1), Variant("B", TRUE), Variant("C", UNIT)}', "Int"],
  ['x = (VariantTag(Variant("A", 1)) = "A")', "BOOLEAN"],
  ['x \\in VariantFilter("B", {Variant("A", 1), Variant("B", TRUE)})', "BOOLEAN"],
  ['\\E v \\in {Variant("A", 1), Variant("B", TRUE)} : x = VariantGetUnsafe("A", v)', "Int"],
  ['\\E v \\in {Variant("A", 1), Variant("B", TRUE)} : x = VariantGetOrElse("B", v, FALSE)', "BOOLEAN"],
])("with %s, Gen ranges over %s", (invariant, set) => {
  const notes = pose(modelOf(invariant), { generators: true }).diagnostics.filter(({ code }) => code === "N341");
  expect(notes.map(({ message }) => message)).toEqual([`Gen ranges over ${set}, as inferred from its uses`]);
});

test.each([
  ['x = 1 \\/ x = "a"', "a string or model value at M.tla:6:21", "an integer at M.tla:6:12"],
  ["x + 1 > 0 /\\ 2 \\in x", "an integer at M.tla:6:8", "a set at M.tla:6:21"],
  ["x = {1} \\/ TRUE \\in x", "an integer at M.tla:6:13", "a Boolean at M.tla:6:19"],
])("a conflict in %s names both uses", async (invariant, ...uses) => {
  const { verdict } = await bounded(modelOf(invariant), { length: 0 });
  for (const use of uses) expect(verdict).toMatchObject({ kind: "unknown", detail: expect.stringContaining(use) });
});
