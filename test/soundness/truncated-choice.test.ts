// The bounded search tries only short elements of `Seq(S)`. From the step with such a truncated choice on, no depth
// counts as searched completely.
import { expect, test } from "vitest";
import { bounded } from "../commands/portfolio/alone.ts";
import { counterModel } from "./counter-model.ts";

test("an interrupted search claims no depth beyond a truncated choice", async () => {
  // a sequence of 9 elements violates P after 3 steps
  const next = "Next == IF x < 2 THEN x' = x + 1 ELSE \\E s \\in Seq({1}) : x' = Len(s)";
  const model = counterModel(`${next}\nP == x < 9`, "INIT Init NEXT Next INVARIANT P");
  const interrupt = new AbortController();
  const finished: number[] = [];
  const { verdict } = await bounded(model, {
    signal: interrupt.signal,
    onProgress: ({ depth, done }) => {
      if (done === true) finished.push(depth);
      if (depth === 6) interrupt.abort();
    },
  });
  // the search has gone on to depth 6, but reports only the depths before the choice
  expect(verdict).toMatchObject({ kind: "unknown", reason: "interrupted", depth: 1 });
  expect(finished).toEqual([0, 1]);
});
