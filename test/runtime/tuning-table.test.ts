import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { isInRange } from "../../src/runtime/tuning-ranges.ts";
import { ticks, tuning, tuningTable } from "../../src/runtime/tuning.ts";
import { module, talus } from "../apps/cli/talus.ts";
import { withTuning } from "../override-tuning.ts";
import { root, sourceFiles } from "../tidy/sources.ts";

test("each default is within its range", () => {
  const outside = [...tuningTable().constants].filter(([, { usual, range }]) => range && !isInRange(usual, range));
  expect(outside).toEqual([]);
});

test("overrides nest, and end with their action", async () => {
  const read = () => [tuning.memo.trial, ticks.state];
  const usual = read();
  const inner = () => withTuning({ "ticks.state": 2 }, read);
  expect(await withTuning({ "memo.trial": 1 }, async () => [await inner(), read()])).toEqual([
    [1, 2],
    [1, usual[1]],
  ]);
  expect(read()).toEqual(usual);
});

// A module may be imported on first use. If that is under an override, its copy would outlast the override.
test("no module copies a constant while it loads", () => {
  const isEntry = (path: string) => /(worker|main)\.ts$/.test(path); // it would run when imported
  const readers = sourceFiles(["src", "encodings"], [".ts"])
    .filter(({ path, text }) => /\b(tuning|ticks)\b/.test(text) && !isEntry(path))
    .map(({ path }) => path);
  const words = ["--import", "./test/native-sources.js", "test/runtime/reads-at-load.js", ...readers];
  const reads = JSON.parse(execFileSync(process.execPath, words, { cwd: root, encoding: "utf8" }));
  // these are read for constant values, which are the same under any override
  expect(reads).toEqual(["construct.ts ticks.element", "flow.ts valueFlow.maxNesting", "flow.ts valueFlow.maxSize"]);
});

test.each([
  ["memo.trail=1", "unknown constant 'memo.trail'"],
  ["memo=1", "unknown constant 'memo'"],
  ["memory.reserve=1", "memory.reserve cannot be set"],
  ["memo.trial", "memo.trial takes any integer from 1 to"],
  ["memo.trial=0", "memo.trial takes any integer from 1 to"],
  ["memo.trial=1.5", "memo.trial takes any integer from 1 to"],
  ["memo.members=3", "memo.members takes any power of two from 1 to"],
])("%s is rejected", (text, message) => {
  expect(() => tuningTable().override(`ticks.state=1,${text}`)).toThrow(message);
  expect(ticks.state).not.toBe(1);
});

test("an override reaches the worker thread of the command's child process", async () => {
  const files = { "M.tla": module("M", "EXTENDS Naturals", "VARIABLE x", "Init == x = 0", "Next == x' = x + 1") };
  const run = await withTuning({ "simulate.length": 7 }, () => talus.run(["simulate", "M.tla", "--json"], files));
  expect(JSON.parse(run.stdout).depth).toBe(7);
});
