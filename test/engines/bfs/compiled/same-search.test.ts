import { expect, test } from "vitest";
import type { GoesOn } from "../../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { model, models } from "./models.ts";
import { expectSameSearch } from "./same-search.ts";

test.each(Object.entries(models))(
  "the compiled search equals the interpreter on %s",
  async (name, { spec, config }) => {
    const byKernel = await expectSameSearch(problemOf(spec, config));
    expect(byKernel, name).toBeGreaterThan(0);
  },
);

test.each([2, 8])("%i workers change nothing", async (workers) => {
  for (const name of ["SYMMETRY and a VIEW", "a violated invariant", "a bag of messages"]) {
    const problem = problemOf(models[name].spec, models[name].config);
    expect(await expectSameSearch(problem, { workers }, name, { "compiled.batchStates": 3 })).toBeGreaterThan(20);
  }
});

test.each([
  ["an evaluation error", String.raw`y = 1 /\ 1 \div (y - 1) = 0 /\ Tick`, "First"],
  ["another violation", "FALSE", "First Second"],
])("the actions keep their counts if a batch has a violation, and then ends with %s", async (_, last, invariants) => {
  const next = String.raw`Next == (\E p \in P : Add(p)) \/ Tick \/ Tock \/ (${last})`;
  const { spec, config } = model(`${next}\nFirst == x < 2\nSecond == y < 2`, `INVARIANTS ${invariants}`);
  const goesOn: GoesOn = ({ findings }) => findings.some((one) => one.kind === "violated" && one.property === "First");
  expect(await expectSameSearch(problemOf(spec, config), { goesOn })).toBeGreaterThan(0);
});
