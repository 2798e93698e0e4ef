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
