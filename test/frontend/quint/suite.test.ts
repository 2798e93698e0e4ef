// `talus test` on Quint specs. The exit code 21 is a failed test.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findCases } from "../../../src/commands/suite/find-cases.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { talus } from "../../apps/cli/talus.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { hasQuint, useOwnCache } from "./quint.ts";

useOwnCache();
const library = (limit: number): string => `module limits { pure val LIMIT = ${limit} }`;
const counter = `module counter {
  import limits.* from "./limits"
  const START: int
  var n: int
  action init = n' = START
  action step = all { n < LIMIT, n' = n + 1 }
  val small = (n - 1) / 2 < 1
}`;
const expectations = (models: object): string => JSON.stringify({ models });

test.runIf(hasQuint)("models are recorded, and checked again when an imported file changes", async () => {
  const entry = { main: "counter", constants: ["START = 0"], invariants: ["small"] };
  const directory = temporaryFolder({
    "counter.qnt": counter,
    "limits.qnt": library(2),
    "talus.json": expectations({ "counter.qnt#small": entry }),
  });
  const run = (...words: string[]) => talus.run(["test", "--workers", "1", ...words], {}, { directory });
  expect((await run("--update")).code).toBe(0);
  const { models } = JSON.parse(readFileSync(join(directory, "talus.json"), "utf8"));
  expect(models).toMatchObject({ "counter.qnt#small": { ...entry, verdict: "holds", states: 3 } });
  expect(await run()).toMatchObject({ code: 0, stderr: expect.stringContaining("small passed") });
  writeFileSync(join(directory, "limits.qnt"), library(3));
  const { code, stdout } = await run("counter.qnt");
  expect([code, stdout]).toEqual([
    21,
    expect.stringMatching(/talus explore counter.qnt --main counter --const .* --inv small/),
  ]);
});

test.each<[paths: readonly string[], models: object, found: readonly string[]]>([
  [["."], {}, ["E740"]],
  [["a.qnt"], {}, ["a.qnt"]],
  [["a.qnt"], { "a.qnt#x": {}, "a.qnt#y": {}, "b.qnt": {} }, ["a.qnt#x", "a.qnt#y"]],
  [["a.qnt#y"], { "a.qnt#x": {}, "a.qnt#y": {} }, ["a.qnt#y"]],
  [["a.qnt#x", "a.qnt#z"], { "a.qnt#x": {} }, ["E740", "a.qnt#x"]],
  [["."], { "a.qnt": { spec: "b.qnt" } }, ["E744"]],
  [["."], { "A.cfg": { invariants: ["Safe"] } }, ["E744"]],
])("%j with the entries %j gives %j", (paths, models, found) => {
  const folder = temporaryFolder({ "a.qnt": "", "b.qnt": "", "talus.json": expectations(models) });
  const { cases, diagnostics } = findCases(
    paths.map((path) => join(folder, path)),
    diskHost(),
  );
  expect([...diagnostics.map(({ code }) => code), ...cases.map(({ config }) => config.split("/").at(-1))]).toEqual(
    found,
  );
});
