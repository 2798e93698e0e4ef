// Paths and suggested commands on Windows. `.ci/smoke.js` pastes such a command into the system's shell.
import { expect, onTestFinished, test, vi } from "vitest";
import { commandLine } from "../../src/commands/report/index.ts";
import { inDirectory } from "../../src/base/path.ts";

function simulate(platform: NodeJS.Platform): void {
  const spy = vi.spyOn(process, "platform", "get").mockReturnValue(platform);
  onTestFinished(() => spy.mockRestore());
}

test.each<[platform: NodeJS.Platform, word: string, quoted: string]>([
  ["win32", "specs\\Lock.tla", "specs\\Lock.tla"],
  ["win32", "sub dir\\Lock.tla", '"sub dir\\Lock.tla"'],
  ["win32", "out dir\\", '"out dir\\\\"'],
  ["win32", "TypeOK,Safe", '"TypeOK,Safe"'], // a list in PowerShell
  ["win32", "@specs", '"@specs"'],
  ["win32", "x' > 0 & y", '"x\' > 0 & y"'],
  ["win32", 'Mode="fast"', '"Mode=""fast"""'],
  ["linux", "sub dir/Lock.tla", "'sub dir/Lock.tla'"],
  ["linux", "a\\b", "'a\\b'"],
])("on %s, a suggested command has %s as %s", (platform, word, quoted) => {
  simulate(platform);
  expect(commandLine("check", [word], [])).toBe(`talus check ${quoted}`);
});

test.each<[platform: NodeJS.Platform, directory: string, path: string]>([
  ["win32", "out\\a", "out\\a\\T.json"],
  ["win32", "C:\\", "C:\\T.json"],
  ["win32", "out/a", "out/a/T.json"],
  ["linux", "out\\a", "out\\a/T.json"],
])("on %s, a file in %s is %s", (platform, directory, path) => {
  simulate(platform);
  expect(inDirectory(directory, "T.json")).toBe(path);
});
