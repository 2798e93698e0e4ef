// `talus test` finds every model and its expectations from any folder, or names what it leaves out.
import { existsSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type Files, module, talus } from "../apps/cli/talus.ts";

/** The files of a model with two states, 0 and `top`. Its invariant is violated if `top` is 4. */
const tank = (folder: string, top: number): Files => ({
  [`${folder}/Tank.tla`]: module("Tank", "VARIABLE x", "Init == x = 0", `Next == x' = ${top}`, "Safe == x # 4"),
  [`${folder}/Tank.cfg`]: "INIT Init NEXT Next INVARIANT Safe",
});
/** Writes the files to a temporary folder, and returns its path. The command is run only for that effect. */
const folderWith = async (files: Files): Promise<string> => (await talus.run(["--version"], files)).directory;

/** Runs `talus test`, and returns its exit code, the status of each model, and the warnings. Exit code 21 means that a
 *  model has failed. */
async function check(directory: string, ...args: readonly string[]): Promise<readonly unknown[]> {
  const { code, stdout } = await talus.run(["test", "--json", ...args], {}, { directory });
  const { models, warnings }: Record<string, readonly Record<string, string>[]> = JSON.parse(stdout);
  return [
    code,
    ...models.map(({ config, status }) => `${config} ${status}`),
    ...warnings.map(({ message }) => message),
  ];
}

/** Two models, with talus.json at the root. It expects 3 states of specs/a, which has 2, so that model fails exactly if
 *  the file is found. */
const repository: Files = {
  ...tank("specs/a", 3),
  ...tank("other", 3),
  "talus.json": JSON.stringify({ models: { "other/Tank.cfg": {}, "specs/a/Tank.cfg": { states: 3 } } }),
};

// Columns: the working directory, the path argument, and the expected statuses.
test.each([
  ["specs", ".", ["a/Tank.cfg failed"]],
  ["specs/a", "Tank.tla", ["Tank.cfg failed"]],
  ["specs/a", "../a/Tank.cfg", ["Tank.cfg failed"]],
  ["specs/a", "../..", ["../../other/Tank.cfg passed", "Tank.cfg failed"]],
  ["other", "../specs", ["../specs/a/Tank.cfg failed"]],
])("in %s, talus test %s reads the expectations above", async (folder, path, expected) => {
  expect(await check(join(await folderWith(repository), folder), path)).toEqual([21, ...expected]);
});

test("a manifest above the present folder is read", async () => {
  const modules = [
    { path: "a/Tank.tla", models: [{ path: "a/Tank.cfg", mode: "exhaustive search", distinctStates: 3 }] },
  ];
  const root = await folderWith({ ...tank("a", 3), "manifest.json": JSON.stringify({ modules }) });
  expect(await check(join(root, "a"))).toEqual([21, "Tank.cfg failed"]);
});

test("--update in a subfolder writes to the file above", async () => {
  const root = await folderWith({ ...repository, ...tank("specs/b", 2) });
  await check(join(root, "specs"), "--update");
  expect(existsSync(join(root, "specs/talus.json"))).toBe(false);
  const recorded = expect.objectContaining({ states: 2 });
  expect(JSON.parse(readFileSync(join(root, "talus.json"), "utf8"))).toEqual({
    formatVersion: 1,
    models: { "other/Tank.cfg": {}, "specs/a/Tank.cfg": recorded, "specs/b/Tank.cfg": recorded },
  });
});

test("folders with the names of build output are searched", async () => {
  const folders = ["build", "specs/dist", "states", "target"];
  const root = await folderWith(Object.assign(tank("a", 3), ...folders.map((folder) => tank(folder, 4))));
  expect(await check(root)).toEqual([21, "a/Tank.cfg passed", ...folders.map((folder) => `${folder}/Tank.cfg failed`)]);
});

test("models that are left out are named", async () => {
  const root = await folderWith({
    ...tank("a", 3),
    ...tank("target/classes", 3),
    ...tank(".old/specs", 4),
    ...tank("node_modules/x", 4),
    "models/Tank.cfg": "INIT Init NEXT Next",
    "python/setup.cfg": "[metadata]",
    ".venv/pyvenv.cfg": "",
  });
  symlinkSync(".old/specs", join(root, "linked"));
  expect(await check(root)).toEqual([
    20,
    "a/Tank.cfg passed",
    expect.stringContaining("'.old' was skipped: hidden folders"),
    expect.stringContaining("'linked' was skipped: symbolic links"),
    expect.stringContaining("'models/Tank.cfg' was skipped: its folder has no module"),
    "'target/classes/Tank.cfg' was skipped: it is a copy of a/Tank.cfg",
  ]);
  expect(await check(root, ".old", "linked")).toEqual([21, ".old/specs/Tank.cfg failed", "linked/Tank.cfg failed"]);
});
