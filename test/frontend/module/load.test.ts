import { expect, test } from "vitest";
import { load } from "../../../src/frontend/module/index.ts";

/** Loads `dir/Root.tla` from the given files, with `lib` on the search path. */
function loadFiles(
  files: Readonly<Record<string, string>>,
  root = "dir/Root.tla",
): { readonly modules: readonly string[]; readonly findings: readonly string[] } {
  const { loaded, diagnostics } = load(root, { read: (path) => files[path] ?? null }, { libraryPaths: ["lib"] });
  const modules = [...(loaded?.modules ?? [])].map(([name, module]) => `${name} of ${module.span.file}`);
  return {
    modules,
    findings: diagnostics.map(
      ({ code, message, hint, span }) =>
        `${code} ${span.file}:${span.start} ${message}${hint === undefined ? "" : ` | ${hint}`}`,
    ),
  };
}

function module(name: string, text = ""): string {
  return `---- MODULE ${name} ----\n${text}\n====\n`;
}

test("modules come from the same file, the folder, the library path, in this order", () => {
  const files = {
    "dir/Root.tla": module("Other", "A == 1") + module("Root", "EXTENDS Other, Beside, Far"),
    "dir/Other.tla": module("Other"),
    "dir/Beside.tla": module("Beside"),
    "lib/Beside.tla": module("Beside"),
    "lib/Far.tla": module("Far"),
  };
  expect(loadFiles(files)).toEqual({
    modules: ["Root of dir/Root.tla", "Other of dir/Root.tla", "Beside of dir/Beside.tla", "Far of lib/Far.tla"],
    findings: [],
  });
});

test("files beside the root come before standard modules and library texts", () => {
  const files = {
    "dir/Root.tla": module("Root", "EXTENDS Naturals, Integers, Functions"),
    "dir/Naturals.tla": module("Naturals"),
    "dir/Functions.tla": module("Functions"),
  };
  expect(loadFiles(files)).toEqual({
    modules: ["Root of dir/Root.tla", "Naturals of dir/Naturals.tla", "Functions of dir/Functions.tla"],
    findings: [],
  });
  expect(loadFiles({ "dir/Root.tla": module("Root", "EXTENDS Functions") }).modules).toContain(
    "Functions of <Functions>",
  );
});

test("nested modules are not looked for in files, also those of extended modules", () => {
  const files = {
    "dir/Root.tla": module(
      "Root",
      "EXTENDS Base\n---- MODULE In ----\nJ == INSTANCE Inner\n====\nI == INSTANCE In\nA == LET K == INSTANCE Inner IN 1",
    ),
    "dir/Base.tla": module("Base", "---- MODULE Inner ----\n===="),
  };
  expect(loadFiles(files)).toEqual({ modules: ["Root of dir/Root.tla", "Base of dir/Base.tla"], findings: [] });
});

test("INSTANCE is followed in LET and in nested modules", () => {
  const files = {
    "dir/Root.tla": module("Root", "A == LET I == INSTANCE M IN 1\n---- MODULE In ----\nINSTANCE N\n===="),
    "dir/M.tla": module("M"),
    "dir/N.tla": module("N"),
  };
  expect(loadFiles(files).modules).toEqual(["Root of dir/Root.tla", "M of dir/M.tla", "N of dir/N.tla"]);
});

test("what cannot be loaded", () => {
  expect(loadFiles({}).findings).toEqual([
    "E201 :0 cannot read 'dir/Root.tla': there is no such file | check the path; the specification is a file that ends in .tla",
  ]);
  expect(loadFiles({ "dir/Root.tla": module("Wrong") }).findings).toEqual([
    "E204 dir/Root.tla:12 the file 'dir/Root.tla' does not contain module 'Root' | a module M belongs in the file M.tla",
  ]);
  expect(
    loadFiles({ "dir/Root.tla": module("Root", "EXTENDS Gone, Gone2") }).findings.map((finding) => finding.slice(0, 4)),
  ).toEqual(["E202", "E202"]);
  expect(loadFiles({ "dir/Root.tla": module("Root", "EXTENDS Root") }).findings).toEqual([
    "E203 dir/Root.tla:30 circular module dependency: Root -> Root | move the shared definitions into a third module",
  ]);
});

test("a file that is there and cannot be read is told of, and not looked for elsewhere", () => {
  const files: Readonly<Record<string, string>> = {
    "dir/Root.tla": module("Root", "EXTENDS M, N"),
    "lib/M.tla": module("M"),
    "lib/N.tla": module("N"),
  };
  const host = {
    read: (path: string): string | null => files[path] ?? null,
    why: (path: string): string | null => (path === "dir/M.tla" ? "it is a pipe" : null),
  };
  const { diagnostics, sources } = load("dir/Root.tla", host, { libraryPaths: ["lib"] });
  expect(diagnostics.map(({ code, message, span }) => [code, message, span.file])).toEqual([
    ["E201", "cannot read 'dir/M.tla': it is a pipe", "dir/Root.tla"],
  ]);
  expect([...sources.keys()]).toEqual(["dir/Root.tla", "lib/N.tla"]);
});

test("errors of all files come together, each with its text", () => {
  const files = { "Root.tla": module("Root", "EXTENDS M\nA == )"), "M.tla": module("M", "B == (") };
  const { sources, loaded, diagnostics } = load("Root.tla", {
    read: (path) => new Map(Object.entries(files)).get(path) ?? null,
  });
  expect(loaded).toBeNull();
  expect([...sources.keys()]).toEqual(["Root.tla", "M.tla"]);
  expect(new Set(diagnostics.map(({ span }) => span.file))).toEqual(new Set(["Root.tla", "M.tla"]));
});

test.each([
  ["Functions", "VARIABLE crease", ["E260"]],
  ["Folds, SequencesExt", "VARIABLE crease", ["E260"]],
  ["Folds", "VARIABLE crease", []],
  ["Functions", "Crease == 1", []],
])("a library module takes no variables from a spec named Folds: EXTENDS %s, with %s", (bases, body, codes) => {
  const files = { "dir/Root.tla": module("Root", `EXTENDS ${bases}`), "dir/Folds.tla": module("Folds", body) };
  expect(loadFiles(files).findings.map((finding) => finding.slice(0, 4))).toEqual(codes);
});

test.each([
  ["an unclosed header", "---- MODULE Old ----\nnotes\n"],
  ["a header without a name", "---- MODULE\n"],
  ["an open comment", "---- MODULE Old ----\n(* notes"],
  ["a module with errors", module("Old", 'A == ; "')],
])("the text after the module is ignored, as in TLC: %s", (_, rest) => {
  const files = { "dir/Root.tla": module("Root", "EXTENDS Beside") + rest, "dir/Beside.tla": module("Beside") + rest };
  expect(loadFiles(files)).toEqual({ modules: ["Root of dir/Root.tla", "Beside of dir/Beside.tla"], findings: [] });
});

test.each([
  ["is used", `${module("Root", "EXTENDS Used")}---- MODULE Used ----\n`, ["E111"]],
  ["is the root", `${module("Other")}---- MODULE Root ----\n`, ["E111"]],
  [
    "may hide a missing one",
    `${module("Root", "EXTENDS Used")}---- MODULE Old ----\n${module("Used")}`,
    ["E111", "E202"],
  ],
])("the errors of a later module count if it %s", (_, text, codes) => {
  expect(loadFiles({ "dir/Root.tla": text }).findings.map((finding) => finding.slice(0, 4))).toEqual(codes);
});
