// Every test has a runner: `.ci/run` reaches each test file, and no test waits for the long checks.
import { readFileSync } from "node:fs";
import { relative } from "node:path";
import { expect, test } from "vitest";
import { createVitest } from "vitest/node";
import { root, sourceFiles } from "./sources.ts";

const { scripts } = JSON.parse(readFileSync(`${root}package.json`, "utf8"));

/** Returns the files that vitest runs in this mode. */
async function filesOf(mode: string): Promise<readonly string[]> {
  const vitest = await createVitest("test", { root, mode, watch: false });
  const found = await vitest.globTestSpecifications().finally(() => vitest.close());
  return found.map(({ moduleId }) => relative(root, moduleId).replaceAll("\\", "/"));
}

test("CI runs each test file once", async () => {
  const called = [...readFileSync(`${root}.ci/run`, "utf8").matchAll(/^npm (?:run )?(test\S*)$/gm)];
  const run: string[] = [];
  for (const [, script] of called)
    run.push(...(await filesOf(/vitest run --mode (\w+)$/.exec(scripts[script])?.[1] ?? "")));
  const files = sourceFiles(["test", "src", "encodings"], [".test.ts", ".test.tsx", ".test.js", ".spec.ts"]);
  expect(run.sort()).toEqual(files.map(({ path }) => path));
});

test("the long checks only change numbers, such as a fuzzer's number of cases", () => {
  const otherUses = sourceFiles(["test"], [".ts"])
    .filter(({ path }) => path !== "test/long-checks.ts" && path !== "test/tidy/runners.test.ts")
    .flatMap(({ path, text }) => text.split("\n").map((line) => `${path}: ${line.trim()}`))
    .filter((line) => /TALUS_LONG|NIGHTLY|\bisLong\b(?! \? \d)/.test(line) && !line.includes("long-checks.ts"));
  expect(otherUses).toEqual([]);
});
