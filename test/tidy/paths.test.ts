// The documentation names only source files and folders that exist.
import { existsSync, readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { root, sourceFiles } from "./sources.ts";

const folders = ["src", "encodings", "test", "bench", "editors", "bin"];
const paths = sourceFiles(folders, [".ts", ".tsx"]).map(({ path }) => `/${path}`);

/** Whether a path in backticks is meant to be in the checkout: it starts at a top folder, or names a source file. */
const isOurs = (path: string): boolean => folders.includes(path.split("/")[0]) || /\.tsx?$/.test(path);

/** Placeholders in capitals, generated folders, and a folder of Apalache's repository. */
const elsewhere = /\b[A-Z]{3,}\b|^bench\/results|^editors\/vscode\/out|^test\/tla$/;

/** Returns the paths in `text` that nothing in the checkout ends with. */
function missingPaths(text: string): readonly string[] {
  const named = [...text.matchAll(/`(?:\.\.\/)*([\w.-]+(?:\/[\w.-]+)+)\/?`/g)].map(([, path]) => path);
  return named
    .filter((path) => isOurs(path) && !elsewhere.test(path))
    .filter((path) => !existsSync(root + path) && !paths.some((known) => known.endsWith(`/${path}`)));
}

test.each([
  ["`src/engines/bmc`, `bmc/search.ts`, `bench/NAME/main.ts` and `your/Spec.tla`", []],
  ["`src/eval`, `eval/symbolic/machine.ts` and `bmc/none.ts`", ["src/eval", "eval/symbolic/machine.ts", "bmc/none.ts"]],
])("the missing paths of %j", (text, expected) => {
  expect(missingPaths(text)).toEqual(expected);
});

test("every path in the documentation exists", () => {
  const topLevel = readdirSync(root).filter((name) => name.endsWith(".md") && name !== "CHANGELOG.md");
  const pages = sourceFiles([...topLevel, "docs", "bench", "specs"], [".md"]);
  expect(pages.flatMap(({ path, text }) => missingPaths(text).map((missing) => `${path}: ${missing}`))).toEqual([]);
});
