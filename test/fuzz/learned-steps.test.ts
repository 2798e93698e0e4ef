// The breadth-first search can "learn" steps: it caches the result of an action by the parts of the state that the
// action read. On random models, it must find the same state graph with and without that cache.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Problem } from "../../src/core/ir/ir.ts";
import { actions, checks, failingActions, modelWith, setActions } from "../engines/bfs/learned/forms.ts";
import { expectSameSearch } from "../engines/bfs/learned/observe-search.ts";
import { problemOf } from "./problem-of.ts";
import { models } from "./wide/spec.ts";
import { isLong } from "../long-checks.ts";

test("combinations of actions and checks have the same state graph with and without learning", async () => {
  const forms = [...Object.values(actions), ...Object.values(setActions), ...Object.values(failingActions)];
  const someActions = fc.shuffledSubarray(forms, { minLength: 2, maxLength: 4 });
  const someChecks = fc.subarray([...checks], { maxLength: 2 });
  let learned = 0;
  await fc.assert(
    fc.property(someActions, someChecks, async (chosenActions, chosenChecks) => {
      const { problem, text } = modelWith(chosenActions, chosenChecks);
      learned += (await expectSameSearch(problem, { depth: 6 }, text)).learned;
    }),
    { numRuns: isLong ? 1000 : 8 },
  );
  expect(learned).toBeGreaterThan(100); // the cache was really used
});

test("models of all kinds of values and actions have the same state graph with and without learning", async () => {
  let learned = 0;
  await fc.assert(
    fc.property(models(), async ({ spec, config }) => {
      let problem: Problem;
      try {
        problem = problemOf(spec, config);
      } catch (error) {
        expect(String(error)).toMatch(/E(334|404)/); // the generator makes some models that are rejected
        return;
      }
      learned += (await expectSameSearch(problem, { depth: 4 }, `${spec}\n${config}`)).learned;
    }),
    { numRuns: isLong ? 3000 : 30 },
  );
  expect(learned).toBeGreaterThan(10); // the cache was really used
});
