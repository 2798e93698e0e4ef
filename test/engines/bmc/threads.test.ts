// The bounded search accepts any number of workers, and does the same work with each.
import { expect, test } from "vitest";
import { check } from "../../../src/commands/api/check.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { bounded } from "../../commands/portfolio/alone.ts";
import { modelOfLines, nodes } from "../../soundness/model-of-lines.ts";

/** A model of `size` counters, whose invariant Few says that fewer than `limit` are done. A counter needs three steps
 *  to be done. The solver can bound their number only by counting. */
const counters = (limit: number, size = 4): Model =>
  modelOfLines(
    [
      "CONSTANT Node",
      "VARIABLES count, done",
      "Init == count = [n \\in Node |-> 0] /\\ done = {}",
      "Tick(n) == count' = [count EXCEPT ![n] = @ + 1] /\\ UNCHANGED done",
      "Finish(n) == count[n] > 1 /\\ done' = done \\cup {n} /\\ UNCHANGED count",
      "Next == \\E n \\in Node : Tick(n) \\/ Finish(n)",
      `Few == Cardinality(done) < ${limit}`,
      "Ticked == \\A n \\in done : count[n] > 1",
    ],
    `INIT Init\nNEXT Next\nINVARIANTS Few Ticked\nCONSTANT ${nodes(size)}`,
  );

test.each([1, 2, 8])("%i threads find the same depths, and each run repeats itself", async (workers) => {
  const options = { length: 7, workers, eagerThreads: true };
  expect((await bounded(counters(2), { ...options, length: 5 })).verdict).toMatchObject({ kind: "holds", depth: 5 });
  const [first, second] = [await bounded(counters(2), options), await bounded(counters(2), options)];
  expect(first.verdict.kind === "violated" && first.verdict.trace.states.length).toBe(7); // two counters need six steps
  expect(second.verdict).toEqual(first.verdict);
  expect(second.stats.workSeconds).toBe(first.stats.workSeconds);
});

test("the search does the same work with any number of workers", async () => {
  const run = (workers: number) => check(counters(3), { engines: ["bounded"], length: 7, workers, eagerThreads: true });
  const [alone, withWorkers] = [await run(1), await run(8)];
  expect(withWorkers.verdict).toMatchObject({ kind: "holds", depth: 7 });
  expect(withWorkers.stats.workSeconds).toBe(alone.stats.workSeconds);
});

test("a search with several workers can be cancelled, and ends at its time limit", async () => {
  const options = { length: 200, workers: 2, eagerThreads: true };
  const controller = new AbortController();
  const onProgress = ({ depth }: { depth: number }): void => (depth > 4 ? controller.abort() : undefined);
  const cancelled = await bounded(counters(30, 30), { ...options, signal: controller.signal, onProgress });
  expect(cancelled.verdict).toMatchObject({ kind: "unknown", reason: "interrupted" });
  const late = await bounded(counters(30, 30), { ...options, timeoutSeconds: 0.3 });
  expect(late.verdict).toMatchObject({ kind: "unknown", reason: "timeout" });
});
