// NOTE(set-up): an encoding that makes no progress gets less work.
import { expect, onTestFinished, test, vi } from "vitest";
import type { Problem } from "../../../../src/core/ir/ir.ts";
import { BreadthFirstSearch } from "../../../../src/engines/bfs/breadth-first-search.ts";
import { EncodingProgress } from "../../../../src/engines/bfs/compiled/encoding-progress.ts";
import type { Feature } from "../../../../src/engines/bfs/compiled/features.ts";
import { explore } from "../../../../src/engines/bfs/explore.ts";
import type { ExploreOptions } from "../../../../src/engines/bfs/explore-options.ts";
import type { Obstacle } from "../../../../src/engines/shared/states/counters.ts";
import { asCall, workwatch } from "../../../../src/runtime/index.ts";
import { silentReporter } from "../../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { type Overrides, withTuning } from "../../../override-tuning.ts";
import { plainOptions } from "../plain-options.ts";
import { visible } from "../compiled/same-search.ts";

const r = String.raw;

const problemWith = (definitions: string) =>
  problemOf(
    `---- MODULE Spec ----\nEXTENDS Integers\n${definitions}\n====`,
    "INIT Init NEXT Next CHECK_DEADLOCK FALSE",
  );

const early: Overrides = {
  "compiled.attempt.delay": 0.01,
  "compiled.attempt.minDelays": 1,
  "compiled.attempt.minBudget": 0.01,
  "compiled.walks.min": 0.005,
  "compiled.noteDelay": 0.02,
};

async function search(problem: Problem, options: Partial<ExploreOptions>, overrides: Overrides = {}) {
  const [worked, obstacles] = [workwatch(), [] as Obstacle[]];
  const onObstacles = (found: readonly Obstacle[]) => void obstacles.push(...found);
  const all = { ...plainOptions, compile: "auto", onObstacles, ...options } as const;
  const result = await withTuning({ ...early, ...overrides }, () =>
    asCall(() => explore(problem, all, silentReporter)),
  );
  const reasons = obstacles.map(({ reason }) => reason);
  return { seen: visible(result), reasons, work: worked(), byKernel: result.stats.compiledStates ?? 0 };
}

/** Messages with sequence numbers, which are received in order. */
const numbered = (guard: string, nextNumber: string) =>
  problemWith(r`VARIABLES net, seq, seen
Init == net = {} /\ seq = 0 /\ seen = [s \in 1..3 |-> 0]
Send(s, t) == net' = net \union {[from |-> s, to |-> t, seq |-> seq, ack |-> seen[s]]} /\ seq' = ${nextNumber} /\ seen' = seen
Receive(m) == /\ \A other \in net : other.to = m.to => other.seq >= m.seq
              /\ net' = net \ {m} /\ seen' = [seen EXCEPT ![m.to] = m.seq] /\ seq' = seq
Next == ${guard} ((\E s, t \in 1..3 : Send(s, t)) \/ \E m \in net : Receive(m))`);

const scaled: Overrides = { "compiled.encoding.stall.seconds": 0.01 };

test.each([
  ["many instances", ""],
  ["one instance", r`seq >= 0 /\ `],
])("a set-up that chases new values in %s gets little work, and a note", async (_, guard) => {
  const problem = numbered(guard, "3 * seq + s");
  const options = { depth: 5 };
  // as in a search without that bound
  const forecast = vi.spyOn(BreadthFirstSearch.prototype, "statesLeft", "get").mockReturnValue(1e9);
  onTestFinished(() => forecast.mockRestore());
  const [auto, alone] = [
    await search(problem, options, scaled),
    await search(problem, { ...options, compile: "never" }),
  ];
  expect(auto.seen).toEqual(alone.seen);
  expect(auto.reasons).toEqual(["net keeps taking new values, so compiling makes no progress"]);
  expect(auto.work).toBeLessThan(1.3 * alone.work);
});

test("a set-up that has stalled goes on if the numbers are bounded", async () => {
  const overrides = { ...scaled, "compiled.encoding.stall.seconds": 0.001 };
  const { reasons, byKernel } = await search(numbered("", "1 - seq"), { depth: 6 }, overrides);
  expect([reasons, byKernel > 0]).toEqual([[expect.stringContaining("no progress")], true]);
});

test("a stall needs spent work, a forecast and new values, and ends when those have settled", () => {
  const features = (count: number) => Array<Feature>(count).fill({ slot: { variable: {} } } as Feature);
  let worked = 0;
  const progress = new EncodingProgress(() => worked);
  const stallsAfter = (work: number, done: number, left: number): boolean => {
    worked += work;
    progress.advance({ done, left });
    return progress.stall !== null;
  };
  const encode = (count: number, halfway: number): void => {
    progress.noteWalks(features(count), halfway);
    progress.begin(count);
  };
  encode(100, 95);
  expect(stallsAfter(3, 10, 90)).toBe(false);
  progress.end(true);
  encode(200, 150);
  expect([stallsAfter(1, 1, 99), stallsAfter(2, 90, 10), stallsAfter(0, 10, 90)]).toEqual([false, false, true]);
  progress.end(true);
  encode(300, 299);
  expect(progress.stall).not.toBeNull();
  progress.end(true);
  encode(310, 310);
  expect(progress.stall).toBeNull();
});
