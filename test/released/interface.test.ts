// Everything that a release offered is still there. Never edit `recorded/` to make this pass; see `record.ts`.
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, inject, onTestFinished, test } from "vitest";
import { declare } from "../../build.js";
import { type Build, lostFacts, printFacts, type Schema, schemaFacts } from "./facts.ts";
import { surfaces } from "./surfaces.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const build: Build = { root, command: join(inject("dist"), "start.mjs"), dist: inject("dist") };
const recorded = join(root, "test/released/recorded");

test.each(Object.keys(surfaces))("the released %s are unchanged", { timeout: 300_000 }, async (name) => {
  const paths = readdirSync(recorded).map((release) => join(recorded, release, `${name}.tsv`));
  const text = paths.flatMap((path) => (existsSync(path) ? readFileSync(path, "utf8") : [])).join("");
  expect(lostFacts(text, []).length).toBeGreaterThan(20); // guards against an empty recording
  expect(lostFacts(text, await surfaces[name](build))).toEqual([]);
});

test("the packaged declarations include every file that they import", () => {
  const folder = mkdtempSync(join(tmpdir(), "talus-types-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  declare(folder);
  const importsOf = (file: string): readonly string[] => {
    const relativeImports = readFileSync(join(folder, file), "utf8").matchAll(/"(\.[^"]+)\.[jt]s"/g);
    return [...relativeImports].map(([, target]) => join(file, "..", target));
  };
  const imported = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".d.ts"))
    .flatMap(importsOf);
  expect(imported).not.toEqual([]);
  expect(imported.filter((name) => !existsSync(join(folder, `${name}.d.ts`)))).toEqual([]);
});

// The comparison itself: a compatible change of a schema with the one field `a` loses no fact, and a breaking one does.
const a: Schema = { type: "string", enum: ["x", "y"] };
test.each<[change: string, newSchema: Schema, lostFacts: readonly string[]]>([
  ["a new field", { properties: { a, b: a } }, []],
  ["a new value", { properties: { a: { ...a, enum: ["x", "y", "z"] } } }, []],
  ["a lost value", { properties: { a: { ...a, enum: ["x"] } } }, ["tool.a: = y"]],
  ["another type", { properties: { a: { ...a, type: "array" } } }, ["tool.a: string"]],
  ["a new required field", { properties: { a, b: a }, required: ["b"] }, ["tool: requires {}"]],
])("the facts lost by %s", (_, schema, lost) => {
  const before = printFacts(schemaFacts("tool", { properties: { a } }, "input"));
  expect(lostFacts(before, schemaFacts("tool", schema, "input"))).toEqual(lost);
});
