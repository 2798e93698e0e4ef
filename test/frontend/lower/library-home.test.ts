// An unknown name that a built-in library module exports gets that module as its hint and quick fix.
import { expect, test } from "vitest";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";

const errorsOf = (use: string, module = "Naturals") =>
  readModel(
    { spec: "M.tla" },
    memoryHost({ "M.tla": `---- MODULE M ----\nEXTENDS ${module}\nCONSTANT q\nA == ${use}\n====` }),
  ).diagnostics.filter(({ severity }) => severity === "error");

test.each<[use: string, module: string]>([
  ["Range(q)", "Functions"],
  ["Max(q)", "FiniteSetsExt"],
  ["SetToSeq(q)", "SequencesExt"],
  ["q & 1", "Bitwise"],
])("%s needs %s", (use, module) => {
  expect(errorsOf(use)).toMatchObject([{ hint: `is EXTENDS ${module} missing?`, repair: { kind: "extend", module } }]);
  expect(errorsOf(use, module)).toEqual([]);
});

test("a constant is not taken for an operator of the same name", () => {
  expect(errorsOf("Max + 1")).toMatchObject([{ hint: "declare or define it, or add its module to EXTENDS" }]);
});
