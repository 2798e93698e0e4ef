// The cache of Quint's compiler, with a stand-in for Quint that writes a fixed spec.
import { chmodSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { runCompiler } from "../../../src/frontend/quint/run-compiler.node.ts";
import { talus } from "../../apps/cli/talus.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { findProgram } from "../../../src/base/platform.node.ts";
import { hasQuint } from "./quint.ts";

const manifest = (version: string): string => JSON.stringify({ name: "@informalsystems/quint", version });

/** Installs a script as `quint`, and returns its folder and the environment in which it is found. */
function install(script: string) {
  const folder = temporaryFolder({
    "package/package.json": manifest("1"),
    "package/dist/src/cli.js": `#!/usr/bin/env node\n${script}`,
    "main.qnt": "main",
    "library.qnt": "library",
  });
  chmodSync(join(folder, "package/dist/src/cli.js"), 0o755);
  symlinkSync(join(folder, "package/dist/src/cli.js"), join(folder, "quint"));
  return {
    folder,
    environment: { PATH: folder + delimiter + process.env.PATH, XDG_CACHE_HOME: join(folder, "cache") },
  };
}

const compiler = `
  const [command, spec, ...flags] = process.argv.slice(2);
  const sourceIndex = { 0: spec, 1: spec.replace("main.qnt", "library.qnt") };
  const compiled = '{"modules":[{"value":18446744073709551617}],"table":{}}';
  const text = command === "parse" ? JSON.stringify({ sourceIndex, map: {} }) : compiled;
  require("node:fs").writeFileSync(flags.at(-1).replace(/^.*?=/, ""), text);`;

const isPosix = process.platform !== "win32";
afterEach(() => void vi.unstubAllEnvs());

test.runIf(isPosix)("the output is reused until a source, a flag or the version changes", async () => {
  const { folder, environment } = install(compiler);
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
  const starts = async (...flags: string[]): Promise<boolean> => {
    const onStart = vi.fn();
    expect((await runCompiler(join(folder, "main.qnt"), ["compile", ...flags], onStart)).compiled).toContain(
      ":18446744073709551617}",
    );
    return onStart.mock.calls.length > 0;
  };
  expect([await starts(), await starts()]).toEqual([true, false]);
  const entries = "cache/talus/quint";
  const changes = [
    [join(entries, readdirSync(join(folder, entries))[0]), "{"],
    ["main.qnt", "other"],
    ["library.qnt", "other"],
    ["package/package.json", manifest("2")],
  ];
  for (const [file, text] of changes) {
    writeFileSync(join(folder, file), text);
    expect([await starts(), await starts()], file).toEqual([true, false]);
  }
  expect(await starts("--main=other")).toBe(true);
});

test.runIf(isPosix)("a run shows that it waits for the compiler, and names it if it ends there", async () => {
  const { folder, environment } = install("setInterval(() => {}, 1000);");
  const settings = { directory: folder, environment, interruptAt: "compiling main.qnt with Quint" };
  const { code, stdout } = await talus.run(["check", "main.qnt"], {}, settings);
  expect([code, stdout]).toEqual([20, expect.stringContaining("Quint's compiler had not finished")]);
});

test.runIf(isPosix && hasQuint)("the real compiler is started once, and gives the locations too", async () => {
  const folder = temporaryFolder({
    "m.qnt": "module m { val a = 1 }",
    quint: `#!/bin/sh\necho "$1" >> "$0.log"\nexec "${findProgram("quint")}" "$@"\n`,
  });
  chmodSync(join(folder, "quint"), 0o755);
  vi.stubEnv("PATH", folder + delimiter + process.env.PATH);
  const { sourceMap } = await runCompiler(join(folder, "m.qnt"), ["typecheck"], () => {});
  expect(Object.values(sourceMap.sourceIndex)).toEqual([join(folder, "m.qnt")]);
  expect(readFileSync(join(folder, "quint.log"), "utf8")).toBe("typecheck\n");
});
