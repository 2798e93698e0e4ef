// The text of `check` says what its counts and its depth mean.
import { expect, test } from "vitest";
import { check, toText } from "../../../src/index.ts";
import { modelOf } from "../../frontend/model/project.ts";

const style = { color: false, width: 120 };

const lamps = [
  "EXTENDS TLC, FiniteSets",
  "CONSTANT Lamp",
  "VARIABLE lit",
  "Init == lit = {}",
  "Next == \\E l \\in Lamp : lit' = lit \\union {l}",
  "Biased == Next \\/ lit' = {CHOOSE l \\in Lamp : TRUE}",
  "Alike == Permutations(Lamp)",
  "Count == Cardinality(lit)",
];

test.each([
  ["Next SYMMETRY Alike", "(4 states, up to SYMMETRY Alike).\n"],
  ["Next VIEW Count", "(4 states, up to VIEW Count).\n"],
  ["Biased SYMMETRY Alike", "(8 states).\n"],
])("the count of NEXT %s", async (entries, line) => {
  const model = await modelOf({ "M.tla": lamps, "M.cfg": `CONSTANT Lamp = {a, b, c} INIT Init NEXT ${entries}` });
  expect(toText(await check(model, { workers: 1, engines: ["explore", "walks"] }), style)).toContain(line);
});

test("a run without a bound does not say that it has reached one", async () => {
  const counter = ["EXTENDS Naturals", "VARIABLE x", "Init == x = 0", "Next == x' = x + 1", "Low == x < 10^9"];
  const model = await modelOf({ "M.tla": counter, "M.cfg": "INIT Init NEXT Next INVARIANT Low" });
  const stop = new AbortController();
  const answer = await check(model, {
    workers: 1,
    signal: stop.signal,
    onDraft: ({ verdict }) => (verdict.kind === "holds" ? stop.abort() : undefined),
  });
  expect(toText(answer, style)).toMatch(/^Incomplete\. No error up to \d+ steps \(the run ended there:/);
});
