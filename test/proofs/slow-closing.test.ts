import { expect, test } from "vitest";
import { prove } from "../commands/portfolio/alone.ts";
import { withTuning } from "../override-tuning.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

test("the enumeration finds an error before a slow closing of the domains goes on", async () => {
  const lines = [
    "VARIABLE f",
    "Init == f = [i \\in 1..3 |-> 0]",
    "Next == \\E i \\in 1..3 : f' = [f EXCEPT ![i] = IF @ < 15 THEN @ + 1 ELSE @]",
    "Inv == \\E i \\in 1..3 : f[i] < 15",
  ];
  const slowClosing = {
    "domains.closing.first.terms": 1,
    "domains.enumeration.seconds.first": 0.001,
    "domains.enumeration.delay": 0,
  };
  const notes: string[] = [];
  const options = { workers: 1, strategies: ["ic3" as const], onNote: (text: string) => notes.push(text) };
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv");
  const { verdict } = await withTuning(slowClosing, () => prove(model, options));
  // IC3 would announce its transition system
  expect([verdict.kind, notes]).toEqual(["violated", []]);
});
