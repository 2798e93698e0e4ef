import { spawnSync } from "node:child_process";
import { commandLine, findProgram } from "../../../src/base/platform.node.ts";
import { installed } from "../../installed.ts";

/** npm puts the `quint` of the development dependencies on the PATH of its scripts. */
export const hasQuint = installed(
  process.platform === "win32" || findProgram("quint") !== null,
  "Quint on the PATH (npm ci, then run the tests through npm or npx)",
);

/** Runs Quint, and throws if it fails. */
export function quint(words: readonly string[], cwd: string): void {
  const { program, args, shell } = commandLine("quint", words);
  const { status, stdout, stderr } = spawnSync(program, args, { cwd, shell, encoding: "utf8" });
  if (status !== 0) throw new Error(`quint ${words.join(" ")}: ${stdout}${stderr}`);
}
