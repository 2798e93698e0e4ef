// SANY exports a LOCAL operator that is declared RECURSIVE, and specs rely on that.
import { expect, test } from "vitest";
import { explore } from "../../../src/commands/api/explore.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const library = (name: string, base: number, header = ""): string =>
  [
    `---- MODULE ${name} ----`,
    `EXTENDS Integers ${header}`,
    "RECURSIVE Sum(_)",
    `LOCAL Sum(n) == IF n = 0 THEN ${base} ELSE n + Sum(n - 1)`,
    "LOCAL Hidden == 1",
    `${name}Six == Sum(3)`,
    "====",
  ].join("\n");

const files = {
  "A.tla": library("A", 0),
  "B.tla": library("B", 100),
  "C.tla": library("C", 0, "CONSTANT K"),
  "D.tla": "---- MODULE D ----\nEXTENDS A\nTen == Sum(4)\n====",
};

test.each<[text: string, diagnostics: string[]]>([
  ["INSTANCE D ASSUME Ten = 10 /\\ Sum(2) = 3", []],
  ["INSTANCE C WITH K <- 1 ASSUME Sum(2) = 3", []],
  ["I == INSTANCE A ASSUME I!Sum(2) = 3", []],
  ["INSTANCE A Sum == 7 ASSUME Sum = 7 /\\ ASix = 6", []],
  ["INSTANCE A ASSUME \\A Sum \\in {1} : Sum = 1", []],
  ["INSTANCE A INSTANCE B ASSUME ASix = 6 /\\ BSix = 106", []],
  ["INSTANCE A ASSUME Hidden = 1", ["E220"]],
  ["INSTANCE Bitwise ASSUME BitAnd(1, 1) = 1", ["E220"]],
])("%s", async (text, diagnostics) => {
  const model = modelOfLines([text], "", files);
  expect(model.diagnostics.map(({ code }) => code)).toEqual(diagnostics);
  expect((await explore(model)).verdict.kind).toBe(diagnostics.length === 0 ? "holds" : "error");
});
