import { renameSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { suiteFiles } from "../../../src/commands/suite/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { importedFiles } from "../../../src/frontend/quint/imported-files.node.ts";
import { hasQuint, useOwnCache } from "../../frontend/quint/quint.ts";
import { module, talus } from "./talus.ts";

useOwnCache();

/** Saves a file as many editors do. */
const save =
  (name: string, text: string) =>
  (directory: string): void => {
    writeFileSync(join(directory, "swap"), text);
    renameSync(join(directory, "swap"), join(directory, name));
  };

const step = (next: string): string => module("Step", "EXTENDS Naturals", "VARIABLE x", `Next == ${next}`);

test("check --watch cancels a run, survives an error, and follows every file of the model", async () => {
  const files = {
    "M.tla": module("M", "EXTENDS Step, Json", "Init == x = 0", 'Low == x < JsonDeserialize("data/max.json")'),
    "lib/Step.tla": step("x' = x + 1"),
    "data/max.json": "1",
  };
  const line = "check M.tla --library lib --engine explore --workers 1 --watch --out .";
  const { stdout, code } = await talus.run(line.split(" "), files, {
    reactions: [
      ["W310", save("lib/Step.tla", step("x' = ("))],
      ["Watching", save("lib/Step.tla", step("x' = 1 - x"))],
      ["Watching", save("M.cfg", "INIT Init NEXT Next INVARIANT Low")],
      ["Watching", save("data/max.json", "2")],
      ["Watching", () => {}],
    ],
  });
  const headlines = stdout.match(/^(?:1 error|No error|Invariant Low|Unknown)/gm);
  // a long answer repeats its verdict
  expect(headlines).toEqual(["1 error", "No error", "Invariant Low", "Invariant Low", "No error"]);
  expect(stdout).toContain("Low: proved (was violated).");
  expect(code).toBe(0);
});

test("check --watch follows a Toolbox model, and compares its invariants by their formulas", async () => {
  const config = "M.toolbox/M___Small.launch";
  // an invariant that starts with 0 is switched off
  const launch = (...invariants: readonly string[]): string =>
    `<launchConfiguration type="org.lamport.tla.toolbox.tool.tlc.modelCheck">
      <intAttribute key="modelBehaviorSpecType" value="2"/>
      <stringAttribute key="modelBehaviorInit" value="x = 0"/>
      <stringAttribute key="modelBehaviorNext" value="Next"/>
      <listAttribute key="modelCorrectnessInvariants">
        ${invariants.map((entry) => `<listEntry value="${entry}"/>`).join("")}
      </listAttribute>
    </launchConfiguration>`;
  const files = { "M.tla": module("M", "EXTENDS Step"), "Step.tla": step("x' = 1 - x"), [config]: launch("1x # 1") };
  const { stdout } = await talus.run(["check", "M.tla", "--config", config, "--watch"], files, {
    reactions: [
      ["Watching", save(config, launch("0x # 1", "1x # 7"))],
      ["Watching", save(config, launch("1x # 7", "1x # 1"))],
      ["Watching", save("Step.tla", step("x' = 2 - x"))],
      ["Watching", () => {}],
    ],
  });
  expect(stdout.match(/^Invariant|^No error|^Found with hints|\w+ \(was \w+\)/gm)).toEqual([
    ...["Invariant", "Invariant"],
    "No error",
    ...["Invariant", "Found with hints", "Invariant"],
    ...["No error", "proved (was violated)"],
  ]);
});

test.runIf(hasQuint)("two Quint expressions in the same position are different checks", async () => {
  const files = { "m.qnt": "module m { var x: int action init = x' = 0 action step = x' = 1 - x }" };
  const line = ["check", "m.qnt", "--hints", "h", "--inv"];
  const { code, directory } = await talus.run([...line, "x < 1"], files);
  const second = await talus.run([...line, "x < 2"], {}, { directory });
  expect([code, second.code]).toEqual([12, 0]);
  expect(second.stdout).not.toContain("was violated");
});

test("the imports of a Quint spec are found despite errors and cycles", () => {
  const host = memoryHost({
    "a.qnt": 'module a { import b.* from "./lib/b"',
    "lib/b.qnt": 'import a from "../a" import c from "./c"',
  });
  expect(importedFiles("a.qnt", host)).toEqual(["a.qnt", "lib/b.qnt", "lib/c.qnt"]);
});

test("test --watch follows libraries, data and expectations, but not its own output", async () => {
  const files = {
    "specs/M.tla": module("M", "EXTENDS Step, Json", "Init == x = 0", 'Low == x < JsonDeserialize("max.txt")'),
    "specs/M.cfg": "INIT Init NEXT Next INVARIANT Low",
    "specs/max.txt": "2",
    "lib/Step.tla": step("x' = 1 - x"),
  };
  const skip = JSON.stringify({ models: { "specs/M.cfg": { skip: "later" } } });
  const line = "test specs --library lib --workers 1 --watch --json";
  const first = await talus.run(line.split(" ").slice(0, -2), files); // the first watched run is cached
  const { stdout } = await talus.run(
    line.split(" "),
    {},
    {
      directory: first.directory,
      reactions: [
        ["Watching", save("lib/Step.tla", step("x' = 2 - x"))],
        ["Watching", save("specs/max.txt", "3")],
        ["Watching", save("talus.json", skip)],
        ["Watching", () => {}],
      ],
    },
  );
  const statuses = stdout
    .trim()
    .split("\n")
    .map((text) => JSON.parse(text).models[0].status);
  expect(statuses).toEqual(["passed", "failed", "passed", "skipped"]);
  save("specs/results.json", "")(first.directory);
  save("specs/results.ndjson", "")(first.directory);
  const listed = suiteFiles([join(first.directory, "specs")]).map((path) => basename(path));
  expect([listed.includes("M.cfg"), listed.filter((name) => name.startsWith("results"))]).toEqual([true, []]);
});

/** `n # 4000` is false beyond a short test. */
const slowCounter = (comment: string): string =>
  module(
    "M",
    `EXTENDS Naturals ${comment}`,
    "VARIABLE n",
    "Init == n = 0",
    "Next == n < 5000 /\\ n' = n + 1",
    "Inv == n \\in 0..5000 /\\ n >= 0 /\\ n # 4000",
  );

test("an idle induct --watch refutes a lemma, and the next run shows the behaviour", async () => {
  const files = { "M.tla": slowCounter(""), "M.cfg": "INIT Init NEXT Next" };
  const short = "counterexamplesToInduction.test.minWork=0.006";
  const { stdout, stderr, code } = await talus.run("induct M.tla --inv Inv --workers 1 --watch -q".split(" "), files, {
    environment: { TALUS_TUNING: short },
    reactions: [
      ["reached after 4000 steps", save("M.tla", slowCounter("\n\\* moved"))],
      ["Watching", () => {}],
    ],
  });
  expect(stderr).toMatch(/Watching for changes.*\nInv\.3 is false in a state reached after 4000 steps\./);
  expect(stdout).toMatch(/Inv\.3 may (only be|be false or) weak[^]*Behaviour that violates Inv\.3/);
  expect(code).toBe(12);
});

test("--watch repeats a warning only if it has changed", async () => {
  const spec = (comment: string, mode: string): string =>
    module(
      "M",
      comment,
      "VARIABLE x",
      'Init == x = "on"',
      `Next == x' = "off" /\\ x # "${mode}"`,
      'Inv == x \\in {"on"}',
    );
  const files = { "M.tla": spec("", "of"), "M.cfg": "INIT Init NEXT Next" };
  for (const command of ["induct", "check"]) {
    const { stderr } = await talus.run([command, ..."M.tla --inv Inv --workers 1 --watch".split(" ")], files, {
      reactions: [
        ["Watching", save("M.tla", spec("\\* moved\n", "of"))],
        ["Watching", save("M.tla", spec("", "onn"))],
        ["Watching", () => {}],
      ],
    });
    expect(stderr.match(/^warning|^Unchanged.*/gm)).toEqual([
      "warning",
      expect.stringMatching(/^Unchanged since the last run: 1 warning \(W\d+\)\.$/),
      "warning",
    ]);
  }
});
