// A command does not pass what it has left out on its own.
import { expect, test } from "vitest";
import { module, talus } from "../apps/cli/talus.ts";

const counter = (next: string, invariant: string) => ({
  "M.tla": module(
    "M",
    "EXTENDS Naturals, TLC",
    "VARIABLE x",
    "Init == x = 0",
    `Next == x' = ${next}`,
    `Inv == ${invariant}`,
  ),
  "M.cfg": "INIT Init NEXT Next INVARIANT Inv",
});

test.each([
  ["dfs M.tla", "x + 1", 20, "add --length 100"],
  ["dfs M.tla --length 100", "x + 1", 0, "No error"],
  ["dfs M.tla", "1 - x", 0, "any reachable state"],
])("talus %s with the step %s exits with %i", async (line, next, code, text) => {
  const run = await talus.run(line.split(" "), counter(next, "x < 150"));
  expect([run.code, run.stdout]).toEqual([code, expect.stringContaining(text)]);
});

test.each([
  [{}, 20, "Not checked: models/Small.cfg"],
  [{ "models/Small.cfg": { skip: "too slow" } }, 0, "1 skipped"],
  [{ "models/Small.cfg": { spec: "M.tla" } }, 0, "2 passed"],
])("talus test with a stray configuration and the entries %j exits with %i", async (models, code, text) => {
  const files = { ...counter("1 - x", "x < 2"), "models/Small.cfg": "INIT Init NEXT Next" };
  const run = await talus.run(["test"], { ...files, "talus.json": JSON.stringify({ models }) });
  expect([run.code, run.stdout]).toEqual([code, expect.stringContaining(text)]);
});

test("talus test says that a sample is one", async () => {
  const files = { ...counter("1 - x", 'TLCGet("level") < 14'), "talus.json": '{"models": {"M.cfg": {}}}' };
  expect((await talus.run(["test"], files)).stdout).toContain("no error in a sample of the states");
});
