// The models of one `talus test` share their processes.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { testModels } from "../../../src/commands/suite/index.ts";
import { WarmChild } from "../../../src/runtime/warm-child.node.ts";
import { module } from "../../apps/cli/talus.ts";

/** Checks three models, of which the second fails. Returns their verdicts, and the number of processes. */
async function run(isRestricted: boolean) {
  const folder = mkdtempSync(join(tmpdir(), "talus-warm-"));
  const keep = vi.spyOn(WarmChild.prototype, "keep");
  onTestFinished(() => {
    keep.mockRestore();
    rmSync(folder, { recursive: true });
  });
  for (const [name, top] of Object.entries({ A: 1, B: 5, C: 2 })) {
    const lines = ["EXTENDS Naturals", "VARIABLE x", "Init == x = 0", `Next == x' = ${top}`, "Low == x < 3"];
    writeFileSync(join(folder, `${name}.tla`), module(name, ...lines));
    writeFileSync(join(folder, `${name}.cfg`), "INIT Init NEXT Next INVARIANT Low");
  }
  const accessFor = (spec: string) => ({ folders: [spec], environment: false });
  const { models } = await testModels({ paths: [folder], workers: 1, ...(isRestricted && { accessFor }) });
  const children = new Set(keep.mock.calls.map(([{ child }]) => child));
  return { verdicts: models.map(({ found }) => found.verdict), processes: children.size };
}

test.each([
  [false, 1],
  [true, 3],
])("with a restriction of its own for each model: %s, there are %i processes", async (isRestricted, processes) => {
  expect(await run(isRestricted)).toEqual({ verdicts: ["holds", "violated", "holds"], processes });
});
