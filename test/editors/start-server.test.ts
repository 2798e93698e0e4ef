// The extension's choice of the program that runs the language server.
import { chmodSync } from "node:fs";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { afterEach, expect, test, vi } from "vitest";
import { findObstacle, type ServerSettings, startServer } from "../../editors/vscode/src/start-server.ts";
import { temporaryFolder } from "../temporary-folder.ts";

afterEach(() => void vi.unstubAllEnvs());

const unset: ServerSettings = { path: "", nodePath: "", arguments: [] };

test("the bundled Talus runs on the Node of the PATH, or of the setting", async () => {
  const script = join(temporaryFolder({ "my talus.js": "console.log(process.argv.slice(2).join())" }), "my talus.js");
  for (const [folder, nodePath] of [
    [dirname(process.execPath), ""],
    [dirname(script), process.execPath],
  ]) {
    vi.stubEnv("PATH", folder);
    const settings = { ...unset, nodePath, arguments: ["--library=a b"] };
    expect(await findObstacle(settings)).toBeNull();
    const { stdout } = await startServer(settings, script);
    expect(stdout && (await text(stdout))).toBe("lsp,--library=a b\n");
  }
});

test.runIf(process.platform !== "win32").each<[Partial<ServerSettings>, message: string, setting: string]>([
  [{}, "Talus needs Node 26 or later, but 'node' on the PATH cannot be run.", "talus.nodePath"],
  [{ nodePath: "old" }, "but 'old' is v24.1.0.", "talus.nodePath"],
  [{ nodePath: "other" }, "but 'other' is not Node.", "talus.nodePath"],
  [{ path: "absent", nodePath: process.execPath }, "Cannot run 'absent' of the setting talus.path.", "talus.path"],
])("the settings %j get the message %j", async (settings, message, setting) => {
  const programs = { old: "#!/bin/sh\necho v24.1.0\n", other: "#!/bin/sh\necho Python 3\n" };
  const folder = temporaryFolder(programs);
  for (const name of Object.keys(programs)) chmodSync(join(folder, name), 0o755);
  vi.stubEnv("PATH", folder);
  expect(await findObstacle({ ...unset, ...settings })).toEqual({ message: expect.stringContaining(message), setting });
});
