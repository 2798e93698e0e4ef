// How `talus test` discovers models and their expectations.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { positionOf } from "../../../src/core/diagnostic/index.ts";
import { toTlaLasso } from "../../../src/core/trace/to-tla-lasso.ts";
import { toTlaModule } from "../../../src/core/trace/to-tla-module.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { findCases } from "../../../src/commands/suite/find-cases.ts";

const folder = mkdtempSync(join(tmpdir(), "talus-cases-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
let folders = 0;

/** Writes the files to a fresh folder, and returns the models found in `paths`, or else the diagnostics. A model is
 *  written as "configuration of module", followed by its expectation. A content that is not a string is written as
 *  JSON. */
function check(
  files: Readonly<Record<string, unknown>>,
  paths: readonly string[] = ["."],
  showsWarnings = false,
): readonly string[] {
  const root = join(folder, String(folders++));
  mkdirSync(root);
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), typeof content === "string" ? content : JSON.stringify(content, null, 1));
  }
  const short = (text: string): string =>
    text
      .replaceAll(`${root}/`, "")
      .replaceAll(root, ".")
      .replace(/(?<=is not JSON: ).*/, "...");
  const { cases, diagnostics, sources, warnings } = findCases(
    paths.map((path) => join(root, path)),
    diskHost(),
  );
  if (diagnostics.length > 0)
    return diagnostics.map(({ code, message, span }) => {
      const text = sources.get(span.file);
      const location = text === undefined ? "" : `${short(span.file)}:${positionOf(text, span.start).line}: `;
      return `${location}${code} ${short(message)}`;
    });
  if (showsWarnings) return warnings.map(({ message }) => short(message));
  return cases.map(({ config, spec, expected }) => {
    const expectation = expected === null ? "" : ` ${JSON.stringify(expected)}`;
    return `${short(config)} of ${spec === null ? "nothing" : short(spec)}${expectation}`;
  });
}

const lock = { "Lock.tla": "", "Lock.cfg": "" };
/** Returns the content of a `talus.json` with these entries. */
const expecting = (...models: readonly (readonly [config: string, expectation: unknown])[]): unknown => ({
  models: Object.fromEntries(models),
});

test.each<[name: string, input: Parameters<typeof check>, models: readonly string[]]>([
  ["one beside its module", [lock], ["Lock.cfg of Lock.tla"]],
  [
    "named after the longest module",
    [{ ...lock, "LockSet.tla": "", "Lock_Set.cfg": "", "LockSet-2.cfg": "", "Locks.cfg": "" }],
    ["Lock.cfg of Lock.tla", "LockSet-2.cfg of LockSet.tla", "Lock_Set.cfg of Lock.tla", "Locks.cfg of nothing"],
  ],
  ["not the files of other tools", [{ ...lock, "tools/setup.cfg": "", ".git/a.cfg": "" }], ["Lock.cfg of Lock.tla"]],
  [
    "with expectations in any parent folder",
    [
      {
        "specs/a/Lock.tla": "",
        "specs/a/Lock.cfg": "",
        "specs/a/Big.cfg": "",
        "talus.json": expecting(
          ["specs/a/Lock.cfg", { states: 3 }],
          ["specs/a/Big.cfg", { spec: "specs/a/Lock.tla", skip: "slow" }],
        ),
      },
      ["specs/a"],
    ],
    [
      'specs/a/Big.cfg of specs/a/Lock.tla {"spec":"specs/a/Lock.tla","skip":"slow"}',
      'specs/a/Lock.cfg of specs/a/Lock.tla {"states":3}',
    ],
  ],
  ["one configuration", [{ ...lock, "Lock_2.cfg": "" }, ["Lock_2.cfg"]], ["Lock_2.cfg of Lock.tla"]],
  [
    "all of a module",
    [{ ...lock, "Lock_2.cfg": "", "A.tla": "", "A.cfg": "" }, ["Lock.tla"]],
    ["Lock.cfg of Lock.tla", "Lock_2.cfg of Lock.tla"],
  ],
  [
    "one whose configuration is gone",
    [{ "Lock.tla": "", "talus.json": expecting(["Lock.cfg", {}]) }],
    ["Lock.cfg of Lock.tla {}"],
  ],
  [
    "one whose manifest does not say what to expect",
    [
      {
        ...lock,
        "talus.json": expecting(["Lock.cfg", { verdict: "holds" }]),
        "manifest.json": { modules: [{ path: "Lock.tla", models: [{ path: "Lock.cfg", result: "unknown" }] }] },
      },
    ],
    ['Lock.cfg of Lock.tla {"verdict":"holds"}'],
  ],
  [
    "those of a manifest, and no others",
    [
      {
        "specifications/lock/Lock.tla": "",
        "specifications/lock/Lock.cfg": "",
        "specifications/lock/Lock2.cfg": "",
        "specifications/lock/Lock3.cfg": "",
        "specifications/lock/Other.cfg": "",
        "specifications/lock/manifest.json": {
          modules: [
            {
              path: "specifications/lock/Lock.tla",
              models: [
                {
                  path: "specifications/lock/Lock.cfg",
                  runtime: "00:00:01",
                  mode: "exhaustive search",
                  result: "success",
                  distinctStates: 7,
                },
                {
                  path: "specifications/lock/Lock2.cfg",
                  runtime: "unknown",
                  mode: { simulate: { traceCount: 5 } },
                  result: "safety failure",
                },
                { path: "specifications/lock/Lock3.cfg", mode: "generate", result: "unknown" },
              ],
            },
          ],
        },
      },
    ],
    [
      'specifications/lock/Lock.cfg of specifications/lock/Lock.tla {"verdict":"holds","states":7,"symmetric":true}',
      'specifications/lock/Lock2.cfg of specifications/lock/Lock.tla {"engine":"walks","walks":5,"timeout":5,"partial":true,"verdict":"violated"}',
      'specifications/lock/Lock3.cfg of specifications/lock/Lock.tla {"skip":"its manifest has no expected result"}',
    ],
  ],
])("finds models: %s", (_, [files, paths], expected) => {
  expect(check(files, paths)).toEqual(expected);
});

test.each<[name: string, input: Parameters<typeof check>, diagnostics: readonly string[]]>([
  ["no model", [{ "a.txt": "" }], ["E740 there is no model in ."]],
  ["no such folder", [lock, ["specs"]], ["E746 there is no such file or folder: 'specs'"]],
  ["not JSON", [{ ...lock, "talus.json": "{" }], ["talus.json:1: E741 this file is not JSON: ..."]],
  [
    "no models",
    [{ ...lock, "talus.json": "[]" }],
    ["talus.json:1: E742 'models' must be an object with an entry for each model"],
  ],
  [
    "unknown fields",
    [{ ...lock, "talus.json": expecting(["Lock.cfg", { state: 3 }]) }],
    [
      "talus.json:3: E743 unknown field 'state': the fields are spec, main, init, next, invariants, properties, constants, deadlock, witnesses, keepGoing, trustView, engine, length, depth, walks, timeout, partial, skip, note, verdict, property, steps, states, symmetric, addedToView, actions, premises, reached, failing, checked, reachable, bounds, vacuous, withoutDeadlock",
    ],
  ],
  [
    "values of the wrong type",
    [{ ...lock, "talus.json": expecting(["Lock.cfg", { states: -3, steps: "some", engine: "tlc" }]) }],
    [
      "talus.json:3: E742 'states' must be a non-negative integer",
      "talus.json:3: E742 'steps' must be a non-negative integer or \"all\"",
      "talus.json:3: E742 'engine' must be one of bounded, explore, walks, proof, chained, diagrams",
    ],
  ],
  [
    "a violated property with the verdict holds",
    [{ ...lock, "talus.json": expecting(["Lock.cfg", { verdict: "holds", property: "Safe" }]) }],
    [
      'talus.json:3: E744 no run can meet this expectation: the verdict is "holds", but the property Safe is expected to be violated',
    ],
  ],
  [
    "a number of states with the verdict deadlock",
    [{ ...lock, "talus.json": expecting(["Lock.cfg", { verdict: "deadlock", states: 3 }]) }],
    [
      'talus.json:3: E744 no run can meet this expectation: the verdict is "deadlock", but 3 states are expected to be error-free',
    ],
  ],
  [
    "the same model twice",
    [{ ...lock, "talus.json": '{"models": {\n"Lock.cfg": {},\n"Lock.cfg": {"verdict": "deadlock"}}}' }],
    ["talus.json:3: E745 there are two expectations for Lock.cfg"],
  ],
  [
    "the same model in two files",
    [
      {
        "a/Lock.tla": "",
        "a/Lock.cfg": "",
        "a/talus.json": expecting(["Lock.cfg", {}]),
        "talus.json": expecting(["a/Lock.cfg", {}]),
      },
    ],
    ["talus.json:3: E745 there are two expectations for a/Lock.cfg"],
  ],
  [
    "a manifest that expects something else",
    [
      {
        ...lock,
        "talus.json": expecting(["Lock.cfg", { verdict: "deadlock" }]),
        "manifest.json": { modules: [{ path: "Lock.tla", models: [{ path: "Lock.cfg", result: "success" }] }] },
      },
    ],
    ["talus.json:3: E745 there are two expectations for Lock.cfg"],
  ],
])("reports an error: %s", (_, [files, paths], expected) => {
  expect(check(files, paths)).toEqual(expected);
});

/** Returns a manifest of one module. Its models succeed unless they say otherwise. */
function manifest(path: string, ...models: readonly object[]): object {
  const usual = { path: "Lock.cfg", runtime: "00:00:01", mode: "exhaustive search", result: "success" };
  return { modules: [{ path, models: models.map((model) => ({ ...usual, ...model })) }] };
}
const holds = (config: string, spec: string): string => `${config} of ${spec} {"verdict":"holds"}`;
const plain = "a/Lock.cfg of a/Lock.tla";
const listing = (content: unknown) => ({ "a/Lock.tla": "", "a/Lock.cfg": "", "a/manifest.json": content });

test.each<[name: string, content: unknown, expected: readonly unknown[]]>([
  [
    "a missing file with the name of another",
    manifest("specs/b/Lock.tla", { path: "specs/b/Lock.cfg" }, { path: "specs/b/big/Lock.cfg" }),
    [holds("a/Lock.cfg", "a/Lock.tla"), holds("a/big/Lock.cfg", "a/Lock.tla")],
  ],
  [
    "a missing folder",
    manifest("specs/a/big/Lock.tla", { path: "specs/a/big/Lock.cfg" }),
    [holds("a/big/Lock.cfg", "a/big/Lock.tla")],
  ],
  ["two results", manifest("Lock.tla", {}, { result: "safety failure" }), [expect.stringContaining("E745")]],
  ["two sizes", manifest("Lock.tla", { distinctStates: 1 }, { distinctStates: 2 }), [expect.stringContaining("E745")]],
  ["a truncated text", JSON.stringify(manifest("Lock.tla", {})).slice(0, -1), [expect.stringContaining("E741")]],
  [
    "a misspelled result",
    manifest("Lock.tla", { result: "safety-failure" }),
    [expect.stringContaining("E742 'result'")],
  ],
  ["a misspelled mode", manifest("Lock.tla", { mode: "exhaustive" }), [expect.stringContaining("E742 'mode'")]],
  [
    "models that are not a list",
    { modules: [{ path: "Lock.tla", models: {} }] },
    [expect.stringContaining("E742 'models'")],
  ],
  ["a web app", { name: "App", icons: [] }, [plain]],
  ["a web app with a comment", '{ // mine\n"name": "App" }', [plain]],
  ["another tool's modules", { modules: [{ type: "data" }] }, [plain]],
])("a manifest with %s", (_, content, expected) => {
  expect(check(listing(content))).toEqual(expected);
});

test.each([
  ['{"sources": [', "'a/manifest.json' was skipped: it is not JSON"],
  [{ module: [{ path: "Lock.tla" }] }, `'a/manifest.json' was skipped: it has no list of "modules"`],
  [manifest("Lock.tla", {}, { mode: "symbolic" }), "'a/Lock.cfg' was skipped: a/manifest.json lists it again"],
])("an unused part of a manifest gets a warning: %j", (content, warning) => {
  expect(check(listing(content), ["."], true)).toEqual([expect.stringContaining(warning)]);
});

const trace = { variables: [], states: [] };
const written = {
  specName: "Lock",
  moduleName: "T",
  init: "Init",
  next: "Next",
  declared: new Set(["TraceSpec"]),
  shadowed: [],
  definitions: [],
  finding: "",
};

test.each([
  ["lasso", toTlaLasso(trace, 0, written)],
  ["trace", toTlaModule(trace, written).replaceAll("\n", "\r\n")],
  ["trace of the first release", readFileSync("test/released/fixtures/19d6b5e/Lock_Trace1.tla", "utf8")],
])("a saved %s is a model only on request", (_, text) => {
  const files = { ...lock, "out/T.tla": text, "out/T.cfg": "" };
  expect(check(files)).toEqual(["Lock.cfg of Lock.tla"]);
  expect(check(files, ["."], true)).toEqual(["'out/T.cfg' was skipped: it replays a saved trace"]);
  expect(check(files, ["out"])).toHaveLength(1);
  expect(check(files, [".", "out/T.cfg"])).toHaveLength(2);
  expect(check({ ...files, "talus.json": { models: { "out/T.cfg": {} } } })).toHaveLength(2);
});
