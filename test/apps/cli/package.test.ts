// The npm package installs and runs outside the checkout.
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
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from "vitest";
import { temporaryFolder } from "../../temporary-folder.ts";
import { renewPage } from "./guide-page.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "talus-install-"));
const [repository, prefix, project] = ["repository", "prefix", "project"].map((name) => join(folder, name));
const command = join(prefix, "bin/talus");
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Returns the output of a program, which must succeed without a warning. */
function run(cwd: string, program: string, ...words: readonly string[]): string {
  // npm 12 rejects git URLs by default; this makes npm 11 do the same
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: inject("extraCertificates"), npm_config_allow_git: "none" };
  const { status, stdout, stderr } = spawnSync(program, words, { cwd, env, encoding: "utf8" });
  expect([status, stderr], stdout).toEqual([0, ""]);
  return stdout;
}

const npm = (...words: readonly string[]): string =>
  run(project, "npm", ...words, "--prefer-offline", "--no-audit", "--no-fund", "--loglevel=warn");

/** Commits a copy of the working tree, so that uncommitted changes are tested too. */
function commitCopy(): void {
  const sources = ["bin", "docs", "encodings", "specs", "src"];
  for (const entry of readdirSync(root, { withFileTypes: true }))
    if (entry.isFile() ? entry.name !== ".git" : sources.includes(entry.name))
      cpSync(root + entry.name, join(repository, entry.name), { recursive: true });
  const identity = ["-c", "user.name=Test", "-c", "user.email=test@example.org"];
  run(repository, "git", "init", "--quiet", "--initial-branch=main");
  run(repository, "git", "add", ".");
  run(repository, "git", ...identity, "commit", "--quiet", "--no-gpg-sign", "--message=Copy");
}

const consumerSource = `import { check, readModel } from "talus";
import * as browser from "talus/browser";

const answer = await check(await readModel({ spec: "Lamp.tla" }));
export const kind: string = answer.verdict.kind;
// @ts-expect-error: the types are found, so a wrong argument is an error
await browser.check("Lamp.tla");
`;

// `npm install -g GIT-URL` cannot work: npm passes `-g` on to the install that should build its temporary clone.
describe("the tarball that npm packs from a git URL", () => {
  let tarball: string;
  beforeAll(() => {
    commitCopy();
    mkdirSync(project);
    const source = `git+${pathToFileURL(repository)}`;
    const guide = readFileSync(`${root}docs/guide/install.md`, "utf8");
    const flags = /^npm pack (.*?) "git\+/m.exec(guide)?.[1].split(" ") ?? [];
    tarball = join(project, npm("pack", ...flags, source, "--foreground-scripts=false").trim());
    npm("install", "--global", "--prefix", prefix, tarball);
  });

  test("is smaller than 3.5 MB", () => {
    expect(statSync(tarball).size).toBeLessThan(3_500_000);
  });

  test("runs the first page of the guide after a global install", async () => {
    const page = readFileSync(`${root}docs/guide/first-ten-minutes.md`, "utf8");
    const renewed = await renewPage(page, project, async (words) =>
      spawnSync(command, words, { cwd: project, encoding: "utf8" }),
    );
    expect(renewed).toBe(page);
  });

  test("serves MCP after a global install", async () => {
    const client = new Client({ name: "test", version: "1" });
    onTestFinished(() => client.close());
    await client.connect(new StdioClientTransport({ command, args: ["mcp"], cwd: project }));
    const answer = await client.callTool({ name: "evaluate", arguments: { expression: "6 * 7" } });
    expect(answer).toMatchObject({ isError: false, structuredContent: { answer: expect.stringContaining("42") } });
  });

  test("installs into an empty project, with only Z3 and the MCP library", () => {
    writeFileSync(join(project, "package.json"), "{}");
    npm("install", tarball);
    const installed = readdirSync(join(project, "node_modules")).filter((name) => !name.startsWith("."));
    expect(installed).toEqual([
      "@modelcontextprotocol",
      "@opentelemetry",
      "async-mutex",
      "talus",
      "tslib",
      "z3-solver",
      "zod",
    ]);
    expect(run(project, "node_modules/.bin/talus", "eval", "6 * 7")).toBe("42\n");
    expect(existsSync(join(project, "node_modules/talus/types/src/index.d.ts"))).toBe(true);
  });

  test("has types that compile without its development dependencies, and without skipLibCheck", () => {
    const consumer = temporaryFolder({ "package.json": '{ "type": "module" }', "use.ts": consumerSource });
    cpSync(join(prefix, "lib/node_modules/talus/types"), join(consumer, "node_modules/talus/types"), {
      recursive: true,
    });
    cpSync(join(prefix, "lib/node_modules/talus/package.json"), join(consumer, "node_modules/talus/package.json"));
    for (const name of ["@types/node", "undici-types"])
      cpSync(`${root}node_modules/${name}`, join(consumer, "node_modules", name), { recursive: true });
    const options = "--noEmit --strict --module nodenext --target es2023 --types node".split(" ");
    expect(run(consumer, process.execPath, `${root}node_modules/typescript/bin/tsc`, ...options, "use.ts")).toBe("");
  });
});
