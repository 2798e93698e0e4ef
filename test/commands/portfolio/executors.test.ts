// The options, events and counted work of a strategy that an executor starts.
import { expect, test } from "vitest";
import { invariant } from "../../../src/base/invariant.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { bodyOf, executorOf } from "../../../src/commands/portfolio/executors.ts";
import { begin } from "../../../src/commands/task/run.ts";
import { strategies } from "../../../src/commands/portfolio/strategies.ts";
import { check } from "../../../src/commands/api/check.ts";
import { ticksSpent } from "../../../src/runtime/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { verdictOf } from "../../../src/semantics/verdict/conclude.ts";

test("receiving a worker's trace counts no work in the main thread", async () => {
  const lines = ["VARIABLE s", "Init == s = {0}", "Next == s' = s \\cup {Cardinality(s)}", "P == 5 \\notin s"];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT P");
  const { problem } = pose(model);
  invariant(problem !== null, "the model has no errors");
  const verdicts: string[] = [];
  const before = ticksSpent();
  await new Promise<void>((ended) =>
    executorOf({ model, problem, run: begin({}) })(
      { ...strategies.walks, name: "walks", weight: 1, heap: 512, options: { workers: 1 } },
      {
        emit: (event) => event.kind === "answer" && verdicts.push(verdictOf(event.answer).kind),
        worked: () => {},
        ended,
      },
    ).allow(Infinity),
  );
  expect([verdicts, ticksSpent() - before]).toEqual([["violated"], 0]);
});

const counter = modelOfLines(
  ["VARIABLE x", "Init == x = 0", "Next == x' = x + 1", "P == x < 3"],
  "INIT Init NEXT Next INVARIANT P",
);

test("an answer that cannot be sent becomes a failure", async () => {
  const kinds: string[] = [];
  const body = bodyOf({ ...strategies.explore, name: "explore", options: { workers: 1 } }, () => ({
    model: counter,
    run: begin({}),
  }));
  await body((event) => {
    if (event.kind === "answer") throw new RangeError("Maximum call stack size exceeded");
    kinds.push(event.kind === "failure" ? event.failure : event.kind);
  }, new AbortController().signal);
  expect(kinds.at(-1)).toBe("nesting");
});

test("the bounded search gives a null option its default", async () => {
  const nulls = JSON.parse('{ "maxErrors": null, "seed": null, "solver": null, "encoding": null, "length": null }');
  const { verdict } = await check(counter, { ...nulls, engines: ["bounded"], beyondLength: true, workers: 1 });
  expect(verdict.kind).toBe("violated");
});
