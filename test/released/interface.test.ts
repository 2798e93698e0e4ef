// The last release's interface is still there, but for the changes in `intended/`. Never edit `recorded/` to make this
// pass; see `record.ts`.
import { existsSync, globSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, inject, onTestFinished, test } from "vitest";
import { declare } from "../../build.js";
import { type Build, lostFacts, printFacts, type Schema, schemaFacts } from "./facts.ts";
import { surfaces } from "./surfaces.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const build: Build = { root, command: join(inject("dist"), "start.mjs"), dist: inject("dist") };
const released = join(root, "test/released");

/** Each file of `intended/` is one change. Its lines are comments (`#`), or a surface and a lost fact as this test prints
 *  it, in which `*` stands for any text: `flags talus export: --encoding=`. */
const intended = globSync("intended/*.txt", { cwd: released })
  .flatMap((file) => readFileSync(join(released, file), "utf8").split(/\r?\n/))
  .filter((line) => line !== "" && !line.startsWith("#"));

const matches = (line: string, fact: string): boolean =>
  new RegExp(`^${line.split("*").map(RegExp.escape).join(".*")}$`).test(fact);

test.each(Object.keys(surfaces))("the released %s change only as intended", { timeout: 300_000 }, async (name) => {
  const text = readFileSync(join(released, `recorded/${name}.tsv`), "utf8");
  expect(lostFacts(text, []).length).toBeGreaterThan(20); // guards against an empty recording
  const lost = lostFacts(text, await surfaces[name](build)).map((fact) => `${name} ${fact}`);
  const listed = intended.filter((line) => line.startsWith(`${name} `));
  expect({
    unintended: lost.filter((fact) => !listed.some((line) => matches(line, fact))),
    stillThere: listed.filter((line) => !lost.some((fact) => matches(line, fact))),
  }).toEqual({ unintended: [], stillThere: [] });
});

test("each intended change names a surface", () => {
  expect(intended.filter((line) => !Object.hasOwn(surfaces, line.split(" ")[0]))).toEqual([]);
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
