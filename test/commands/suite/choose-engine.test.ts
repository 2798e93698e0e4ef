// The choice of an engine for a model on which every search times out.
import { expect, test } from "vitest";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { runRow } from "../../../src/commands/runner/run-alone.ts";
import { strategies } from "../../../src/commands/portfolio/strategies.ts";
import { chooseEngine, type Method } from "../../../src/commands/suite/choose-engine.ts";

const spec = "---- MODULE M ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\nNext == n' = n + 1\n====";
const model = readModel({ spec: "M.tla" }, memoryHost({ "M.tla": spec }));

test.each<[explicit: number, bounded: number, method: Method, depth: number | null]>([
  [40, 7, { engine: "explore", depth: 40 }, 40],
  [3, 7, { engine: "bounded", length: 7 }, 7],
  [0, 0, { engine: "explore" }, null],
])("the explicit search affords %i steps, and the bounded one %i", async (explicit, bounded, method, steps) => {
  const unfinished = await runRow(strategies.explore, model, { signal: AbortSignal.abort(), workers: 1 });
  const chosen = await chooseEngine(async ({ engine, length, depth }) => ({
    answer:
      (length ?? depth) === undefined
        ? unfinished
        : await runRow(strategies[engine], model, { length, depth, workers: 1 }),
    affordableDepth: engine === "explore" ? explicit : bounded,
  }));
  expect(chosen.method).toEqual(method);
  expect(chosen.answer.verdict).toMatchObject(steps === null ? { kind: "unknown" } : { kind: "holds", depth: steps });
});
