// The counted work of strategies that run in workers.
import { expect, test } from "vitest";
import { invariant } from "../../src/base/invariant.ts";
import { copyOf } from "../../src/frontend/model/index.ts";
import { workerExecutor } from "../../src/portfolio/executors.ts";
import { checkStrategies } from "../../src/portfolio/strategies.ts";
import { ticksSpent } from "../../src/runtime/index.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

test("the trace of a worker costs no work in the task that has the thread when it arrives", async () => {
  const lines = ["VARIABLE s", "Init == s = {0}", "Next == s' = s \\cup {Cardinality(s)}", "P == 5 \\notin s"];
  const copy = copyOf(modelOfLines(lines, "INIT Init NEXT Next INVARIANT P"));
  const strategy = checkStrategies.find(({ name }) => name === "walks");
  invariant(copy !== null && strategy !== undefined, "walks can run in a worker");
  const verdicts: string[] = [];
  const before = ticksSpent();
  await new Promise<void>((ended) =>
    workerExecutor(copy, 512)(
      { strategy, options: { workers: 1 } },
      { emit: (event) => event.kind === "answer" && verdicts.push(event.answer.verdict.kind), worked: () => {}, ended },
    ).allow(Infinity),
  );
  expect([verdicts, ticksSpent() - before]).toEqual([["violated"], 0]);
});

test("a restarted strategy has its warm worker, and the same counted work after each such restart", async () => {
  const lines = ["VARIABLE x", "Init == x = 0", "Next == \\E n \\in 1..3 : x' = x + n", "P == x * x # 49"];
  const copy = copyOf(modelOfLines(lines, "INIT Init NEXT Next INVARIANT P"));
  invariant(copy !== null, "the model can be copied");
  const executor = workerExecutor(copy, 512);
  let workers = 0;
  const count = () => workers++;
  process.on("worker", count);
  const workOf = (start: "first" | "again") =>
    new Promise<number>((ended) => {
      let work = 0;
      const emit = (_: unknown, at = 0): void => {
        work = at;
      };
      const listener = { emit, worked: () => {}, ended: () => ended(work) };
      executor({ strategy: checkStrategies[0], options: {}, start }, listener).allow(Infinity);
    });
  const [cold, warm, coldAgain, warmAgain] = [
    await workOf("first"),
    await workOf("again"),
    await workOf("first"),
    await workOf("again"),
  ];
  await executor.end();
  process.off("worker", count);
  expect(workers).toBe(2);
  expect([coldAgain, warmAgain]).toEqual([cold, warm]);
});
