// The module of a configuration that is not named after one.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { findCases } from "../../../src/commands/suite/find-cases.ts";
import { recordedFiles, testModels } from "../../../src/commands/suite/index.ts";

type Files = Readonly<Record<string, string>>;

const folder = mkdtempSync(join(tmpdir(), "talus-infer-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function written(files: Files): string {
  const root = mkdtempSync(join(folder, "case-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return root;
}

/** Returns the module of each model, or why it has none, and then the warnings. */
function check(files: Files, path = "."): readonly string[] {
  const root = written(files);
  const { cases, warnings } = findCases([join(root, path)], diskHost(), { libraries: [join(root, "lib")] });
  const modules = cases.map(({ spec, misfit }) => spec ?? misfit?.reason ?? "none");
  return [...modules, ...warnings.map(({ message }) => message)].map((text) => text.replaceAll(`${root}/`, ""));
}

const fanText = "CONSTANT Top\nVARIABLE speed\nInit == speed = Top\nNext == speed' = Top\nSlow == speed = Top";
const moduleOf = (name: string, text = fanText): Files => ({
  [`${name}.tla`]: `---- MODULE ${name.replace(/.*\//, "")} ----\n${text}\n====\n`,
});
const config = "CONSTANT Top = 2\nINIT Init\nNEXT Next\nINVARIANT Slow\n";
const fan = moduleOf("Fan");
const three = { ...fan, ...moduleOf("FanClub"), ...moduleOf("Air") };
const entry = (name: string, fields: object): Files => ({
  "talus.json": JSON.stringify({ models: { [name]: fields } }),
});

test.each<[name: string, files: Files, found: readonly string[]]>([
  ["the only module", { ...fan, "Base.cfg": config }, ["Fan.tla"]],
  ["beside a trace spec of TLC", { ...fan, ...moduleOf("Fan_TTrace_17"), "Base.cfg": config }, ["Fan.tla"]],
  ["with an entry", { ...fan, "Base.cfg": config, ...entry("Base.cfg", { states: 1 }) }, ["Fan.tla"]],
  [
    "not for a recorded entry",
    { ...fan, "Base.cfg": config, ...entry("Base.cfg", { checked: ["INIT Init"] }) },
    ["none"],
  ],
  ["through a library", { ...moduleOf("Top", "EXTENDS Fan"), ...moduleOf("lib/Fan"), "Base.cfg": config }, ["Top.tla"]],
  ["a prefix", { ...three, "FanSmall.cfg": config }, ["Fan.tla"]],
  ["the longest name", { ...three, "FanClubSmall.cfg": config }, ["FanClub.tla"]],
  ["a later word", { ...three, "MCFan.cfg": config, "small-air.cfg": config }, ["Fan.tla", "Air.tla"]],
  ["no part of a word", { ...three, "Fairness.cfg": config }, ["none"]],
  ["no tie", { ...three, "FanAir.cfg": config }, ["none"]],
  [
    "not without an invariant",
    { ...fan, "Base.cfg": `${config} Quiet` },
    [expect.stringContaining("'Quiet' is not defined")],
  ],
  [
    "not without a constant",
    { ...fan, "Base.cfg": `CONSTANT Blades = 3 ${config}` },
    [expect.stringContaining("'Blades'")],
  ],
  [
    "not for another tool's file",
    { ...fan, "setup.cfg": "[metadata]" },
    [expect.stringContaining("expected a section")],
  ],
])("infers %s", (_, files, found) => expect(check(files)).toEqual(found));

test.each<[name: string, input: Parameters<typeof check>, found: readonly string[]]>([
  [
    "its entry says so",
    [{ ...fan, "Base.cfg": config, ...entry("Base.cfg", { skip: "no module" }) }],
    ["none", `'Base.cfg' was skipped: its entry has "skip"; it would run with Fan.tla`],
  ],
  [
    "the command names a module",
    [{ ...fan, "Fan.cfg": config, "Base.cfg": config }, "Fan.tla"],
    ["Fan.tla", expect.stringContaining("'Base.cfg' was skipped: it fits Fan.tla, but is not named after it")],
  ],
  [
    "its module is in the folder above",
    [{ ...fan, "models/Base.cfg": config }],
    [expect.stringContaining("'models/Base.cfg' was skipped: its folder has no module, but it fits Fan.tla")],
  ],
  [
    "its module is in another folder",
    [{ ...moduleOf("specs/Fan"), ...moduleOf("specs/Air"), "models/FanSmall.cfg": config }],
    [expect.stringContaining("its folder has no module, but it fits specs/Fan.tla")],
  ],
])("a configuration stays skipped, with a note, if %s", (_, input, found) => expect(check(...input)).toEqual(found));

test("an inferred module runs and is recorded, and a misfit says how to assign one", async () => {
  const root = written({ ...fan, "Base.cfg": config, "Other.cfg": "SPECIFICATION Spec", ...entry("Other.cfg", {}) });
  const suite = await testModels({ paths: [root], workers: 1 });
  expect(suite.models.map(({ status }) => status)).toEqual(["passed", "failed"]);
  expect(suite.models[1].differences[0].message).toMatch(
    /does not fit .*Fan.tla: .*'Spec' is not defined.*"Other.cfg": \{ "spec": "MODULE.tla" \}/,
  );
  expect(JSON.parse(recordedFiles(suite)[0].text).models["Base.cfg"]).toMatchObject({ spec: "Fan.tla", states: 1 });
});

test("an update adds a configuration in a subfolder with the module that fits it, and later runs keep it", async () => {
  const root = written({
    ...fan,
    "models/Base.cfg": config,
    "models/Other.cfg": "SPECIFICATION Spec",
    "talus.json": '{ "models": {} }',
  });
  const suite = await testModels({ paths: [root], workers: 1, adoptsConfigs: true });
  expect(suite.warnings?.map(({ message }) => message)).toEqual([expect.stringContaining("Other.cfg' was skipped")]);
  for (const { path, text } of recordedFiles(suite)) writeFileSync(path, text);
  const again = await testModels({ paths: [root], workers: 1 });
  expect(again.models).toMatchObject([
    { status: "passed", spec: expect.stringMatching(/Fan\.tla$/), expected: { states: 1 } },
  ]);
});
