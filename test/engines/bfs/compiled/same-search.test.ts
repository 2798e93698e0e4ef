import { expect, test } from "vitest";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { models } from "./models.ts";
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
