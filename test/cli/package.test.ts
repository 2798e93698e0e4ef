import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { bundle, declare } from "../../build.js";
import { sourceFiles } from "../tidy/sources.ts";
import { renewPage } from "./guide-page.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
mkdirSync(`${root}node_modules/.cache`, { recursive: true });
const staged = mkdtempSync(`${root}node_modules/.cache/package-`); // esbuild writes inside of the project only
const project = mkdtempSync(join(tmpdir(), "talus-project-"));
afterAll(() => [staged, project].forEach((path) => rmSync(path, { recursive: true, force: true })));

/** What `npm` prints; no other output is expected. */
function npm(folder: string, ...words: readonly string[]): string {
  const { status, stdout, stderr } = spawnSync("npm", words, { cwd: folder, encoding: "utf8", shell: true });
  expect([status, stderr]).toEqual([0, ""]);
  return stdout;
}

test("the package is small, installs into an empty project, and runs the first page of the guide", {
  timeout: 600_000,
}, async () => {
  for (const name of ["package.json", "README.md", "LICENSE", "bin", "specs", "docs"])
    cpSync(root + name, join(staged, name), { recursive: true });
  await bundle(join(staged, "dist"), true);
  declare(join(staged, "types"));
  const file = join(staged, npm(staged, "pack", "--ignore-scripts", "--silent").trim());
  expect(statSync(file).size).toBeLessThan(1_850_000);

  writeFileSync(join(project, "package.json"), "{}");
  const needed = ["z3-solver", "async-mutex", "tslib"].map((name) => {
    // copied, because npm cannot install from a path with a space
    const copy = join(project, "packages", name);
    cpSync(`${root}node_modules/${name}`, copy, { recursive: true });
    return copy;
  });
  cpSync(file, join(project, "talus.tgz"));
  npm(project, "install", "--offline", "--install-links", "--no-audit", "--no-fund", "./talus.tgz", ...needed);
  expect(readdirSync(join(project, "node_modules")).filter((name) => !name.startsWith("."))).toHaveLength(4);

  const page = readFileSync(`${root}docs/guide/first-ten-minutes.md`, "utf8");
  const command = join(project, "node_modules/.bin/talus");
  const renewed = await renewPage(page, project, async (words) =>
    spawnSync(command, words, { cwd: project, encoding: "utf8" }),
  );
  expect(renewed).toBe(page);

  const agents = spawnSync(command, ["mcp"], { cwd: project, encoding: "utf8" });
  expect([agents.status, agents.stderr]).toEqual([
    64,
    expect.stringContaining("npm install @modelcontextprotocol/server"),
  ]);
});

test("no link in a page is dead, and none leads out of the package", () => {
  const { files } = JSON.parse(readFileSync(`${root}package.json`, "utf8")) as { readonly files: readonly string[] };
  const packed = (path: string): boolean =>
    ["README.md", "LICENSE"].includes(path) || files.some((entry) => path === entry || path.startsWith(`${entry}/`));
  const pages = sourceFiles(["README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "docs"], [".md"]);
  const dead = pages.flatMap(({ path, text }) =>
    [...text.replaceAll(/^```[^]*?^```$/gm, "").matchAll(/\]\((?!https?:)([^)#\s]+)(?:#[^)]*)?\)/g)].flatMap(
      ([, link]) => {
        const target = join(dirname(path), link).replaceAll("\\", "/");
        if (!existsSync(root + target)) return [`${path}: ${link}`];
        return packed(path) && !packed(target) ? [`${path}: ${link} is not in the package`] : [];
      },
    ),
  );
  expect(dead).toEqual([]);
});
