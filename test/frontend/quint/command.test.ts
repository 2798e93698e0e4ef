// Quint specs on the command line. The exit codes are 11 for a deadlock, 12 for a violated invariant, 20 for `unknown`,
// 64 for an invalid command line, and 150 for a spec with errors.
import { chmodSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { findProgram } from "../../../src/base/platform.node.ts";
import { talus } from "../../apps/cli/talus.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { hasQuint, useOwnCache } from "./quint.ts";

useOwnCache();
const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
const lease = { "lease.qnt": read("specs/quint/lease.qnt") };
// runs on one path share one compilation
const spec = fileURLToPath(new URL("../../../specs/quint/lease.qnt", import.meta.url));
const unfenced = ["lease.qnt", "--main", "unfenced", "--inv", "ordered"];
const fenced = [spec, "--main", "fenced", "--inv", "ordered"];

test.runIf(hasQuint)("the example of the guide is checked and explained in Quint's terms", async () => {
  const words = ["check", ...unfenced, "--engine", "explore", "--workers", "1", "--explain", "--out", "out"];
  const { code, stdout, stderr, directory } = await talus.run(words, lease);
  expect(code, stderr).toBe(12);
  // the output must contain the guide's listing, in which "..." stands for omitted lines
  const [, shown] = /^```text\n([^]*?)^```$/m.exec(read("docs/guide/quint.md")) ?? ["", "missing"];
  for (const part of shown.split("...\n")) expect(stdout).toContain(part);
  expect(stdout).toMatch(/initial state\n +log = \[\]\n/);
  const written = (name: string): string => readFileSync(join(directory, "out", name), "utf8");
  expect(JSON.parse(written("unfenced_Trace1.itf.json")).states[1]["unfenced::lease::phase"]["#map"][0]).toEqual([
    "ann",
    { tag: "Holding", value: { "#bigint": "1" } },
  ]);
  // the trace module is TLA+, and the translation that it extends is written beside it
  expect(written("unfenced_Trace1.tla")).toContain("[Holding |-> 1]");
  expect(written("unfenced.tla")).toContain("acquire(c) ==");
  expect(readdirSync(directory).sort()).toEqual(["lease.qnt", "out"]);
});

test.runIf(hasQuint)("jobs carry the translation, and prove the example without Quint", async () => {
  const { code, stderr, directory } = await talus.run(["split", ...fenced, "jobs", "--engine", "proof"]);
  expect(code, stderr).toBe(0);
  const withoutQuint = { directory, environment: { PATH: "" } };
  expect((await talus.run(["run-job", "jobs/job-1.json"], {}, withoutQuint)).code).toBe(0);
  const merged = await talus.run(["merge", "jobs"], {}, withoutQuint);
  expect([merged.code, merged.stdout]).toEqual([0, expect.stringContaining("proved")]);
});

test.runIf(hasQuint)("Quint's errors are shown as they are", async () => {
  const { code, stderr } = await talus.run(["check", "m.qnt"], { "m.qnt": "module m { val a = b }" });
  expect([code, stderr]).toEqual([150, expect.stringMatching(/E290[^]*QNT404[^]*m\.qnt:1:20/)]);
});

test("a missing compiler is an error that says how to install it", async () => {
  const { code, stderr } = await talus.run(["check", "lease.qnt"], lease, { environment: { PATH: "" } });
  expect([code, stderr]).toEqual([64, expect.stringContaining("npm install -g @informalsystems/quint")]);
});

test.runIf(hasQuint)("translate writes a module for TLC, and overwrites the user's own only with --force", async () => {
  const directory = temporaryFolder({ ...lease, "unfenced.tla": "mine" });
  const run = (...words: string[]) => talus.run(words, {}, { directory });
  expect(await run("translate", ...unfenced)).toMatchObject({
    code: 64,
    stdout: "",
    stderr: expect.stringContaining("E794"),
  });
  expect(existsSync(join(directory, "unfenced.cfg"))).toBe(false);
  expect((await run("translate", ...unfenced, "--force")).code).toBe(0);
  expect((await run("check", "unfenced.tla")).code).toBe(12);
});

test.runIf(hasQuint).each<[words: readonly string[], exitCode: number, output: string]>([
  [["prove", ...fenced], 0, "The certificate was validated"],
  [["simulate", spec, ...unfenced.slice(1)], 12, "Holding(1)"],
  [["mutate", ...fenced, "--mutant", "3"], 0, "lease.qnt:26"],
  [
    ["induct", spec, "--main", "fenced", "--inv", "token >= 0"],
    0,
    'phase.keys() == Set("ann", "bob")\n  each str is in Set("ann", "bob")\n',
  ],
  [["check", ...fenced, "--check-deadlock"], 11, "--main fenced"],
])("talus %j", async (words, exit, text) => {
  const { code, stdout, stderr } = await talus.run([...words, ...(exit === 11 ? ["--out", "out"] : [])]);
  expect([code, stdout + stderr]).toEqual([exit, expect.stringContaining(text)]);
});

test.runIf(hasQuint && process.platform !== "win32")(
  "an expression sees imported names, also if `quint compile` writes only the main module",
  async () => {
    const folder = temporaryFolder({
      "stock.qnt": `module sizes { pure val shelf = 2 }
        module stock { import sizes.*  var boxes: int  action init = boxes' = 0  action step = boxes' = boxes + 1 }`,
      // Quint 0.35.1 writes to --out what 0.35.0 prints
      quint: `#!/bin/bash
        real='${findProgram("quint")}'
        last="\${@: -1}"
        if [ "$1" = compile ]; then exec "$real" "\${@:1:$#-1}" > "\${last#--out=}"; else exec "$real" "$@"; fi`,
    });
    chmodSync(join(folder, "quint"), 0o755);
    const environment = { PATH: folder + delimiter + process.env.PATH };
    const words = ["check", "stock.qnt", "--inv", "boxes <= shelf", "--engine", "explore", "--workers", "1"];
    const { code, stdout } = await talus.run(words, {}, { directory: folder, environment });
    expect([code, stdout]).toEqual([12, expect.stringContaining("after 3 steps")]);
  },
);
