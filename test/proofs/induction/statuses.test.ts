// An obligation is reported as proved only if it holds.
import { expect, test } from "vitest";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { induct } from "../../../src/commands/api/induct.ts";
import { describe, statusOf } from "../../../src/proofs/induction/obligation.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const proved = ({ details }: Checked): readonly string[] =>
  (details.induction?.obligations ?? []).filter((o) => statusOf(o) === "proved").map((o) => describe(o, "Inv"));

// In each row the obligation `wrong` is false, but only because of a value from Nat.
test.each([
  {
    name: "a CONSTRAINT",
    lines: ["Next == x' = x + 1", "C == x = 0 \\/ \\E n \\in Nat : x = n"],
    config: "CONSTRAINT C",
    wrong: "Inv /\\ Next => Inv'",
  },
  {
    name: "a Next that also has an evaluation error",
    lines: ["Next == CASE x = 0 -> x' = 1 [] x = 1 -> \\E s \\in SUBSET Nat : s # {} /\\ x' = 4"],
    wrong: "Inv /\\ Next => Inv'",
  },
  {
    name: "the first step of a 2-induction",
    lines: ["Next == IF x = 0 THEN \\E s \\in SUBSET Nat : s # {} /\\ x' = 4 ELSE x' = 1"],
    length: 2,
    wrong: "Init and 1 step => Inv",
  },
])("Nat in $name does not prove an obligation, even in a draft", async ({ lines, config = "", length = 1, wrong }) => {
  const spec = ["VARIABLE x", "Init == x = 0", "Inv == x \\in 0..3", ...lines];
  const drafts: Checked[] = [];
  const answer = await induct(modelOfLines(spec, `INIT Init NEXT Next ${config}`), {
    candidate: ["Inv"],
    workers: 1,
    length,
    onDraft: (draft) => drafts.push(draft),
  });
  expect(proved(answer)).toEqual(expect.arrayContaining(["Init => Inv"]));
  expect([...drafts, answer].flatMap(proved)).not.toContain(wrong);
});

test("a step from a state in which Next is undefined for another choice leaves its obligation open", async () => {
  const spec = [
    "VARIABLES x, y",
    "Init == x = 1 /\\ y = 0",
    "Read(s) == y' = <<0>>[IF s = {1} THEN x ELSE 1] /\\ x' = x",
    "Grow == x = 0 /\\ y' = y + 1 /\\ x' = x",
    "Next == (\\E s \\in SUBSET (1..3) : Read(s)) \\/ Grow",
    "Inv == x \\in 0..1 /\\ y \\in 0..1 /\\ y = 0",
  ];
  const answer = await induct(modelOfLines(spec, "INIT Init NEXT Next"), { candidate: ["Inv"], workers: 1 });
  expect(answer.verdict.kind).toBe("evaluation-error");
  expect(proved(answer)).toContain("Init => Inv.3");
  expect(proved(answer)).not.toContain("Inv /\\ Grow => Inv.3'");
});

// In the initial state and after each step, Second is false, and Third is false or has no value.
test.each([
  // Columns: the conjuncts First and Third.
  ["\\E n \\in Nat : n > x", "\\E n \\in Nat : n + 1 <= 2 * x"],
  ["\\E n \\in Nat : n > x", "6 \\div x > 0"],
  ["x > 0", "\\E n \\in Nat : n + 1 <= 2 * x"],
])("the conjuncts from %s to %s do not hide each other", async (first, third) => {
  const definitions = [`First == ${first}`, "Second == \\E n \\in Nat : n + 1 <= x", `Third == ${third}`];
  const inv = "Inv == x \\in 0..3 /\\ First /\\ Second /\\ Third";
  const spec = ["VARIABLE x", "Init == x = 0", "Next == x' = 0", ...definitions, inv];
  const { details } = await induct(modelOfLines(spec, "INIT Init NEXT Next"), { candidate: ["Inv"], workers: 1 });
  const obligations = details.induction?.obligations.filter((o) => ["Second", "Third"].includes(o.conjunct.name));
  // initiation and consecution, for Second and for Third
  expect(obligations?.map(statusOf)).toEqual(["undecided", "undecided", "undecided", "undecided"]);
});
