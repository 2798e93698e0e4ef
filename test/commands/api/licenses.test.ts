// Each bundle ships the licences of the packages in it.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, inject, test } from "vitest";
import { writePlayground } from "../../../build.js";
import { temporaryFolder } from "../../temporary-folder.ts";

/** Expects the file to name each package, and to contain its whole licence. */
function expectNotices(path: string, packages: readonly string[]): void {
  const text = readFileSync(path, "utf8");
  const missing = packages.filter((name) => {
    const folder = new URL(`../../../node_modules/${name}/`, import.meta.url);
    const [file] = readdirSync(folder).filter((entry) => /^license/i.test(entry));
    const license = readFileSync(new URL(file, folder), "utf8").replaceAll("\r\n", "\n").trim();
    return !text.includes(`\n== ${name} `) || !text.includes(license);
  });
  expect(missing).toEqual([]);
}

/** The packages that every bundle of the checker contains. */
const engine = ["chevrotain", "lru-cache"];

test.each<[file: string, packages: string[]]>([
  ["browser.js", engine],
  ["trace-page.html", [...engine, "preact"]],
  ["licenses.txt", [...engine, "preact", "yargs", "z3-solver"]],
])("%s has the notices of the packages in it", (name, packages) => {
  expectNotices(join(inject("dist"), name), packages);
});

test("the playground has the notices of the packages in it", async () => {
  const folder = temporaryFolder();
  await writePlayground(folder);
  expectNotices(join(folder, "licenses.txt"), [...engine, "preact", "@codemirror/view", "z3-solver"]);
});
