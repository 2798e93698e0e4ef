// An installation that cannot start: the command names the remedy, and the GitHub action builds Talus itself.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, inject, test } from "vitest";
import { temporaryFolder } from "../../temporary-folder.ts";

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");

/** The launchers and the npm scripts of the package, without its dependencies. */
const packageFiles = {
  "package.json": JSON.stringify({ type: "module", scripts: JSON.parse(read("package.json")).scripts }),
  "package-lock.json": JSON.stringify({ lockfileVersion: 3, packages: { "": {} } }),
  "bin/talus.js": read("bin/talus.js"),
  "bin/talus-tlc.js": read("bin/talus-tlc.js"),
};

/** A build script whose command only prints "built". */
const build = `import { mkdirSync, writeFileSync } from "node:fs";
mkdirSync("dist", { recursive: true });
writeFileSync("dist/main.js", "export const main = () => console.log('built');");`;

const start = (folder: string, launcher = "talus.js") =>
  spawnSync(process.execPath, [join(folder, "bin", launcher)], { encoding: "utf8" });

function runWithoutScripts(cwd: string, commandLine: string): void {
  const env = { ...process.env, npm_config_ignore_scripts: "true", npm_config_offline: "true" };
  const { status, stderr } = spawnSync("bash", ["-ec", commandLine], { cwd, env, encoding: "utf8" });
  expect(status, stderr).toBe(0);
}

test("an unbuilt checkout prints a command that builds it", () => {
  const folder = temporaryFolder({ ...packageFiles, "build.js": build });
  const { status, stderr } = start(folder);
  expect([status, stderr]).toEqual([20, expect.stringMatching(/^talus: cannot start: it has not been built in /)]);
  runWithoutScripts(folder, /folder: (.*)/.exec(stderr)?.[1] ?? "false");
  expect(start(folder).stdout).toBe("built\n");
});

test.each([
  ["an unbuilt package without the sources needs a tarball", {}, /has not been built.*\nInstall a tarball/],
  ["a damaged build shows its own error", { "dist/main.js": 'import "./lost.js";' }, /cannot start: .*lost\.js/],
])("%s", (_, files, message) => {
  const { status, stderr } = start(temporaryFolder({ ...packageFiles, ...files }), "talus-tlc.js");
  expect([status, stderr]).toEqual([20, expect.stringMatching(message)]);
});

test("the action builds Talus in a job that turns npm's scripts off", () => {
  const folder = temporaryFolder({ ...packageFiles, "build.js": build });
  runWithoutScripts(folder, /name: Install Talus.*?run: \|?(.*?)\n +- name/s.exec(read("action.yml"))?.[1] ?? "false");
  expect(start(folder).stdout).toBe("built\n");
});

test.each(["20.19.0", "25.9.0", "26.7.0"])("Node %s is too old, and is named as the cause", (version) => {
  const folder = temporaryFolder({
    ...packageFiles,
    "dist/main.js": `export { main } from "${pathToFileURL(join(inject("dist"), "main.js"))}";`,
    "old.js": `Object.defineProperty(process.versions, "node", { value: "${version}" });`,
  });
  const words = ["--import", "./old.js", "bin/talus.js", "--version"];
  const { status, stderr } = spawnSync(process.execPath, words, { cwd: folder, encoding: "utf8" });
  expect([status, stderr]).toEqual([
    20,
    `talus: cannot start: Node ${version} is too old; install Node 26.8 or later\n`,
  ]);
});
