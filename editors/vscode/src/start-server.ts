import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { spawn } from "cross-spawn";

/** The extension's settings that choose the server. An empty path is not set. */
export interface ServerSettings {
  readonly path: string;
  readonly nodePath: string;
  readonly arguments: readonly string[];
}

/** Why the server cannot start, and the setting that repairs it. */
export interface Obstacle {
  readonly message: string;
  readonly setting: "talus.path" | "talus.nodePath";
}

const oldestNode = 26;

/** Starts `talus lsp`: that of the settings, or else the script `bundled` on the installed Node. The editor's own Node
 *  is too old for it. */
export function startServer(settings: ServerSettings, bundled: string): Promise<ChildProcess> {
  const words = ["lsp", ...settings.arguments];
  return settings.path === "" ? start(settings.nodePath || "node", [bundled, ...words]) : start(settings.path, words);
}

/** Asks the program that `startServer` would start for its version. Returns null if it is fit. */
export async function findObstacle({ path, nodePath }: ServerSettings): Promise<Obstacle | null> {
  const version = await versionOf(path || nodePath || "node");
  if (path !== "")
    return version === null
      ? { message: `Cannot run '${path}' of the setting talus.path.`, setting: "talus.path" }
      : null;
  const major = /^v(\d+)\./.exec(version ?? "")?.[1];
  if (Number(major) >= oldestNode) return null;
  const program = nodePath === "" ? "'node' on the PATH" : `'${nodePath}'`;
  const fault = version === null ? "cannot be run" : major === undefined ? "is not Node" : `is ${version}`;
  const remedy = "Install it and restart the editor, or give its path in the setting talus.nodePath.";
  return {
    message: `Talus needs Node ${oldestNode} or later, but ${program} ${fault}. ${remedy}`,
    setting: "talus.nodePath",
  };
}

/** Returns the output of `program --version`; null if it does not start. */
async function versionOf(program: string): Promise<string | null> {
  const child = await start(program, ["--version"]).catch(() => null);
  child?.stdin?.end();
  return child?.stdout ? (await text(child.stdout)).trim() : null;
}

async function start(program: string, words: readonly string[]): Promise<ChildProcess> {
  const child = spawn(program, words, { windowsHide: true });
  await once(child, "spawn");
  return child;
}
