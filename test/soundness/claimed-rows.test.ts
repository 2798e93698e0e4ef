// A row claims no more than was checked, whichever engine has answered.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Checked } from "../../src/commands/answer/index.ts";
import { check, dfs, exitCodeOf, explore, memoryHost, prove, readModel, toJson } from "../../src/index.ts";
import { module, talus } from "../apps/cli/talus.ts";
import { withTuning } from "../override-tuning.ts";

const workers = 1;
const modelOf = (files: Record<string, string>) => readModel({ spec: "M.tla" }, memoryHost(files));

/** It deadlocks after three steps. */
const fuse = {
  "M.tla": module(
    "M",
    "EXTENDS Integers",
    "VARIABLE n",
    "Init == n = 3",
    "Next == n > 0 /\\ n' = n - 1",
    "Inv == n < 4",
  ),
  "M.cfg": "INIT Init NEXT Next INVARIANT Inv",
};

test.each([
  [3, { required: true, status: "holds", depth: 2 }],
  [1, { required: true, status: "holds", depth: 0 }],
  [0, { required: false, status: "unchecked" }],
])("with a bound of %i, deadlock freedom is %j", async (length, row) => {
  const model = await modelOf(fuse);
  const answers = [
    await check(model, { workers, length }),
    await check(model, { workers, length, engines: ["bounded"] }),
    await explore(model, { workers, depth: length }),
    await dfs(model, { length }),
  ];
  for (const answer of answers) {
    expect(exitCodeOf(answer)).toBe(0);
    expect(toJson(answer)).toMatchObject({
      verdict: "holds",
      depth: length,
      checks: expect.arrayContaining([
        expect.objectContaining({ kind: "deadlock", ...row }),
        expect.objectContaining({ name: "Inv", status: "holds", depth: length }),
      ]),
    });
  }
});

test.each([3, 0])("merged jobs with a bound of %i have the same rows", async (length) => {
  const line = ["M.tla", "--engine", "bounded", "--length", `${length}`];
  const { directory } = await talus.run(["split", "M.tla", "jobs", "--parts", "1", ...line.slice(1)], fuse);
  const run = (...words: string[]) => talus.run(words, {}, { directory });
  for (const job of readdirSync(join(directory, "jobs")).filter((name) => name.startsWith("job-")))
    await run("run-job", `jobs/${job}`);
  const [merged, direct] = [await run("merge", "jobs", "--json"), await run("check", ...line, "--json")];
  expect([merged.code, JSON.parse(merged.stdout).checks]).toEqual([0, JSON.parse(direct.stdout).checks]);
});

/** Three steps within the constraint violate Stays, but the constraint cuts off all their fair continuations. */
const alarm = (property: string) => ({
  "Inner.tla": module(
    "Inner",
    "EXTENDS Integers",
    "VARIABLES t, on, done",
    "Tick == ~done /\\ t' = t + 1 /\\ on' = (t = 1) /\\ UNCHANGED done",
    "Stop == t = 0 /\\ done' = TRUE /\\ UNCHANGED <<t, on>>",
    "Spec == t = 0 /\\ on = FALSE /\\ done = FALSE /\\ [][Tick \\/ Stop]_<<t, on, done>> /\\ WF_<<t, on, done>>(Tick)",
  ),
  "M.tla": module(
    "M",
    "EXTENDS Integers",
    "VARIABLES t, on, done",
    "INSTANCE Inner",
    "Early == t < 6",
    `Stays == ${property}`,
  ),
  "M.cfg": "SPECIFICATION Spec CONSTRAINT Early PROPERTY Stays",
});

const prefixWarnings = (answer: Checked) => [
  exitCodeOf(answer),
  ...answer.warnings.filter(({ code }) => /W617|N619|W712/.test(code)).map(({ message }) => message.split("\n")[0]),
];

test.each([
  ["[](on => []on)", 13],
  ["[](done => []done)", 0],
  ["on ~> done", 0],
])("the property %s exits with %d under each engine, without a warning", async (property, code) => {
  const model = await modelOf(alarm(property));
  const answers = [
    await check(model, { workers }),
    await check(model, { workers, engines: ["bounded"] }),
    await check(model, { workers, engines: ["diagrams"] }),
    await explore(model, { workers }),
    await prove(model, { workers }),
  ];
  expect(answers.map(prefixWarnings)).toEqual(answers.map(() => [code]));
});

test("a complete search for bad prefixes replaces a bounded one that runs out of work", async () => {
  const spec = alarm("[](done => []done)");
  const wide = spec["Inner.tla"].replace("Tick == ", "Tick == (\\A i, j \\in 1..90 : i + j + t > 0) /\\ ");
  const least = ["stages.sideQuery", "goals.min.engine", "goals.share"];
  const tight = Object.fromEntries(least.map((name) => [name, 0.005]));
  const model = await modelOf({ ...spec, "Inner.tla": wide });
  const answer = await withTuning(tight, () => explore(model, { workers, depth: 9 }));
  expect(prefixWarnings(answer)).toEqual([0]);
});
