// The counted work of strategies that run in workers. Work is counted in ticks, which must not depend on timing.
import { expect, test, vi } from "vitest";
import { invariant } from "../../src/base/invariant.ts";
import { copyOf } from "../../src/frontend/model/index.ts";
import { workerExecutor } from "../../src/portfolio/executors.ts";
import { strategies } from "../../src/portfolio/strategies.ts";
import { ticksSpent } from "../../src/runtime/index.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";
import { verdictOf } from "../../src/eval/verdict/conclude.ts";

test("receiving a worker's trace counts no work in the main thread", async () => {
  const lines = ["VARIABLE s", "Init == s = {0}", "Next == s' = s \\cup {Cardinality(s)}", "P == 5 \\notin s"];
  const copy = copyOf(modelOfLines(lines, "INIT Init NEXT Next INVARIANT P"));
  invariant(copy !== null, "walks can run in a worker");
  const verdicts: string[] = [];
  const before = ticksSpent();
  await new Promise<void>((ended) =>
    workerExecutor(copy, 512)(
      { name: "walks", load: strategies.walks.load, options: { workers: 1 } },
      {
        emit: (event) => event.kind === "answer" && verdicts.push(verdictOf(event.answer).kind),
        worked: () => {},
        ended,
      },
    ).allow(Infinity),
  );
  expect([verdicts, ticksSpent() - before]).toEqual([["violated"], 0]);
});

test("a restart reuses the strategy's worker, and the work of first starts and of restarts is reproducible", async () => {
  const lines = ["VARIABLE x", "Init == x = 0", "Next == \\E n \\in 1..3 : x' = x + n", "P == x * x # 49"];
  const copy = copyOf(modelOfLines(lines, "INIT Init NEXT Next INVARIANT P"));
  invariant(copy !== null, "the model can be copied");
  const executor = workerExecutor(copy, 512);
  let workers = 0;
  const countWorker = () => workers++;
  process.on("worker", countWorker);
  /** Runs the bounded search to its end, and returns its work seconds at its last event. */
  const workOf = (start: "first" | "again") =>
    new Promise<number>((ended) => {
      if (start === "first") vi.stubEnv("TALUS_TEST_START", `${workers}`); // no idle worker has this environment
      let work = 0;
      const emit = (_: unknown, at = 0): void => {
        work = at;
      };
      const listener = { emit, worked: () => {}, ended: () => ended(work) };
      executor({ name: "bounded", load: strategies.bounded.load, options: {}, start }, listener).allow(Infinity);
    });
  const [cold, warm, coldAgain, warmAgain] = [
    await workOf("first"),
    await workOf("again"),
    await workOf("first"),
    await workOf("again"),
  ];
  await executor.end();
  process.off("worker", countWorker);
  vi.unstubAllEnvs();
  expect(workers).toBe(2); // one for each "first"
  expect([coldAgain, warmAgain]).toEqual([cold, warm]);
});
