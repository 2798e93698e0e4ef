// `talus test` on models that the explicit search does not finish, and on runs that do not take place.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { module, talus } from "../../apps/cli/talus.ts";

const entryIn = (directory: string): unknown =>
  JSON.parse(readFileSync(join(directory, "talus.json"), "utf8")).models["M.cfg"];
const rerun = (directory: string, ...args: readonly string[]) => talus.run(["test", ...args], {}, { directory });

/** The explicit search gets 15 steps far, and the bounded one 10. */
const counter = (invariant: string): string =>
  module(
    "M",
    "EXTENDS Naturals, TLC",
    "VARIABLE n",
    "Init == n = 0",
    "Next == IF n < 15 THEN n' = n + 1 ELSE \\E k \\in Nat : n' = n + k",
    "Spec == Init /\\ [][Next]_n /\\ WF_n(Next)",
    `Inv == ${invariant}`,
    "Live == <>(n > 2)",
  );
/** No prover supports it. */
const unprovable = 'n > 10 => ToString(n) # "none"';
const safety = "INIT Init\nNEXT Next\nINVARIANT Inv\n";

test("another engine's complete answer is recorded", async () => {
  const files = { "M.tla": counter("n >= 0").replace(/IF .* ELSE /, ""), "M.cfg": safety };
  const { code, stderr, directory } = await talus.run(["test", "--update", "--timeout", "600"], files);
  expect([code, stderr.includes("N747")]).toEqual([0, false]);
  expect(entryIn(directory)).toMatchObject({ engine: "proof", steps: "all" });
});

test.each([
  ["invariants", safety, { depth: 15, steps: 15 }],
  ["a temporal property", "SPECIFICATION Spec\nINVARIANT Inv\nPROPERTY Live\n", { engine: "bounded", depth: 15 }],
])("a partly checked model with %s is held to the depth of the explicit search", async (_, config, entry) => {
  const files = { "M.tla": counter(unprovable), "M.cfg": config };
  const { directory, ...unaccepted } = await talus.run(["test"], files);
  expect(unaccepted.stdout).toMatch(/M\.cfg is only partly checked[^]*To accept this result[^]*1 unknown/);
  expect(unaccepted.code).toBe(20);
  const { code, stderr } = await rerun(directory, "--update");
  expect(code).toBe(0);
  expect(stderr).toContain("N747: M.cfg is only partly checked");
  expect(entryIn(directory)).toMatchObject(entry);
  expect((await rerun(directory, "--update")).stdout).toContain("1 cached\nNothing to update");
  expect((await rerun(directory, "--update", "--fresh")).stdout).toContain("Nothing to update");
  writeFileSync(join(directory, "M.tla"), counter(`(${unprovable}) /\\ n # 12`));
  const broken = await rerun(directory);
  expect(broken.code).toBe(21);
  expect(broken.stdout).toContain("Inv violated after 12 steps");
});

test("an entry of the bounded search passes with a note, and its cached result is no choice of an engine", async () => {
  const models = { "M.cfg": { engine: "bounded", steps: 10 } };
  const files = { "M.tla": counter("n # 12"), "M.cfg": safety, "talus.json": JSON.stringify({ models }) };
  const { code, stderr, directory } = await talus.run(["test"], files);
  expect(code).toBe(0);
  expect(stderr).toContain("an error after more than 10 steps can go unnoticed");
  writeFileSync(join(directory, "talus.json"), '{"models":{}}');
  expect((await rerun(directory)).code).toBe(21);
});

test("the length of an entry hides no error within its depth", async () => {
  const entries = [{ engine: "bounded" }, { engine: "walks", walks: 2, partial: true }, { engine: "explore" }, {}];
  const models = Object.fromEntries(entries.map((entry, i) => [`M_${i}.cfg`, { ...entry, length: 3, depth: 14 }]));
  const configs = Object.fromEntries(Object.keys(models).map((name) => [name, safety]));
  const files = { "M.tla": counter("n # 12"), ...configs, "talus.json": JSON.stringify({ models }) };
  const { code, stdout } = await talus.run(["test", "--workers", "1"], files);
  expect(stdout).toContain("4 models: 4 failed");
  expect(stdout).toContain("Inv violated after 12 steps");
  expect(code).toBe(21);
});

test("an interruption passes no partial model, whether it has started or not", async () => {
  const endless = module("M", "EXTENDS Naturals", "VARIABLE n", "Init == n = 0", "Next == n' = n + 1");
  const config = "INIT Init\nNEXT Next\n";
  const models = { "A.cfg": { skip: "a line to wait for" }, "M.cfg": { partial: true }, "M_2.cfg": { partial: true } };
  const files = { "M.tla": endless, "M.cfg": config, "M_2.cfg": config, "talus.json": JSON.stringify({ models }) };
  const { code, stdout } = await talus.run(["test", "--workers", "1"], files, { interruptAt: "1 of 3" });
  expect(stdout).toContain("3 models: 2 unknown, 1 skipped");
  expect(code).toBe(20);
});

test("a manifest's missing files fail, and a configuration that it does not list gets a warning", async () => {
  const model = (path: string) => ({ path, runtime: "00:00:01", mode: "exhaustive search", result: "success" });
  const modules = [
    { path: "repository/specs/M.tla", models: [model("repository/specs/M_Old.cfg")] },
    { path: "repository/specs/Gone.tla", models: [model("repository/specs/Gone.cfg")] },
  ];
  const { code, stdout, stderr } = await talus.run(["test"], {
    "specs/M.tla": counter("TRUE"),
    "specs/M_New.cfg": safety,
    "specs/Gone.cfg": safety,
    "specs/manifest.json": JSON.stringify({ modules }),
  });
  expect(code).toBe(21);
  expect(stdout).toContain(
    "specs/M_Old.cfg:1: There is no such file. If that is intended, remove its entry from manifest.json.",
  );
  expect(stdout).toContain("2 models: 2 failed");
  expect(stderr).toContain("'specs/M_New.cfg' was skipped: manifest.json does not list it");
});
