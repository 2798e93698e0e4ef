import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type HintStore, hintsInFile } from "../../../src/commands/api/hint-stores.ts";
import { check } from "../../../src/commands/api/index.ts";
import { noHints, parseHints } from "../../../src/commands/stages/hints/parse-hints.ts";
import { maxBytes, printHints } from "../../../src/commands/stages/hints/print-hints.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { temporaryFolder } from "../../temporary-folder.ts";

const spec = [
  "CONSTANT N VARIABLE x",
  "Init == x = {} Put(v) == x' = {v} Next == \\E v \\in {[k |-> <<TRUE, 1, 2^60, {N}>>]} : Put(v) Empty == x = {}",
];
const run = (hints: HintStore) =>
  check(modelOfLines(spec, "INIT Init NEXT Next INVARIANT Empty CONSTANT N = n"), {
    engines: ["explore"],
    workers: 1,
    hints,
  });

/** Every later version of Talus must read this. */
const version1 = {
  format: "talus-hints",
  formatVersion: 1,
  module: "Spec",
  checks: [{ kind: "invariant", name: "Empty", status: "violated" }],
  reached: [{ kind: "action", name: "Put" }],
  traces: [{ kind: "counterexample", name: "Empty", isOpen: true, path: [0, 1], labels: ["Init", "Put"] }],
  paths: [[0, 1]],
  actions: [[], ["Next", "Put"]],
  values: [["function", ["k"], [["tuple", [true, 1, ["integer", "1152921504606846976"], ["set", [["model", "n"]]]]]]]],
  steps: [
    [0, [], []],
    [1, [0], []],
  ],
};
const changed = (fields: object): string => JSON.stringify({ ...version1, ...fields });

function fileWith(text: string): string {
  const path = join(temporaryFolder(), "hints.json");
  writeFileSync(path, text);
  return path;
}

test("the first run creates the file, and the second uses it", async () => {
  const folder = join(temporaryFolder(), "new");
  const store = hintsInFile(join(folder, "h"));
  expect([(await run(store)).engine, (await run(store)).engine]).toEqual(["explicit", "hints"]);
  expect(readdirSync(folder)).toEqual(["h"]);
  expect(JSON.parse(store.read() ?? "")).toMatchObject({ values: version1.values, steps: version1.steps });
});

test("version 1 opens, also with a byte order mark and unknown fields", async () => {
  expect(JSON.parse(printHints(parseHints(changed({}))))).toEqual(version1);
  expect((await run(hintsInFile(fileWith(`\uFEFF${changed({ later: 1 })}\r\n`)))).engine).toBe("hints");
});

test.each([
  ["it is not valid JSON", "---- MODULE Spec ----"],
  ["it is not valid JSON", changed({}).slice(0, 99)],
  ["it is not a hints file", "{}"],
  ["it has format version 2", changed({ formatVersion: 2 })],
  ["it is larger than 4 MB", " ".repeat(maxBytes + 1)],
  ["'paths' is malformed", changed({ paths: [[7]] })],
  ["'steps' is malformed", changed({ steps: [[0, [], [-1]]] })],
  ["'values' is malformed", changed({ values: [0.5] })],
  ["'values' is malformed", changed({ values: [["function", [1], []]] })],
  ["'values' is malformed", changed({ values: [JSON.parse(`${'["set",['.repeat(99)}${"]]".repeat(99)}`)] })],
  ["'checks' is malformed", changed({ checks: [null] })],
])("a file is reported, ignored and kept if %s", async (reason, text) => {
  const path = fileWith(text);
  const { engine, warnings } = await run(hintsInFile(path));
  expect([engine, warnings.at(-1)]).toMatchObject([
    "explicit",
    { code: "W784", message: expect.stringContaining(reason) },
  ]);
  expect(readFileSync(path, "utf8")).toBe(text);
});

test("a folder or a failed write costs only a warning", async () => {
  const write = (): void => {
    throw new Error("the disk is full");
  };
  const answers = [await run(hintsInFile(temporaryFolder())), await run({ name: "h", read: () => null, write })];
  expect(answers.map(({ verdict, warnings }) => `${verdict.kind} ${warnings.at(-1)?.code}`)).toEqual([
    "violated W784",
    "violated W785",
  ]);
});

test("the last paths are dropped to fit the size limit", () => {
  const paths = ["ä", "ö", "ü", "é"].map((letter) => [
    { action: [], values: [letter.repeat(maxBytes / 5)], branches: [] },
  ]);
  expect(parseHints(printHints({ ...noHints, paths })).paths).toEqual(paths.slice(0, 2));
});
