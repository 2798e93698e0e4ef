// Runs the VS Code extension in code-server, driven by Chromium.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Browser, chromium, type Page } from "playwright-core";
import { stage } from "../../editors/vscode/pack.js";

/** Returns the path of the first of these programs that is on PATH. */
function find(...names: readonly string[]): string | null {
  const folders = (process.env.PATH ?? "").split(delimiter);
  return names.flatMap((name) => folders.map((folder) => join(folder, name))).find((path) => existsSync(path)) ?? null;
}

const command = find("code-server");
const browser = find("chromium", "chromium-browser", "google-chrome");

/** Whether both code-server and a browser are installed. */
export const isInstalled = command !== null && browser !== null;

/** Settings that turn off prompts, side bars and telemetry. */
const quietSettings = {
  "chat.disableAIFeatures": true,
  "security.workspace.trust.enabled": false,
  "telemetry.telemetryLevel": "off",
  "workbench.secondarySideBar.defaultVisibility": "hidden",
  "workbench.startupEditor": "none",
};

/** The first Node on the editor's PATH is code-server's, which is too old for Talus. */
const ownNode = { "talus.nodePath": process.execPath };

/** A running editor. `end` closes the browser and the server, and removes their files. */
export interface Shown {
  readonly page: Page;
  readonly end: () => Promise<void>;
}

/** The temporary folders of one editor. */
interface Folders {
  /** The server's HOME, which contains `folder`, `data` and `linked`. */
  readonly home: string;
  /** The workspace. */
  readonly folder: string;
  /** The user's settings. */
  readonly data: string;
  /** The folder with the built extension, and a link to it. */
  readonly extensions: string;
  readonly linked: string;
}

/** Builds the extension, and writes the workspace and the settings. */
async function prepareFolders(
  files: Readonly<Record<string, string>>,
  settings: Readonly<Record<string, unknown>>,
): Promise<Folders> {
  const cache = fileURLToPath(new URL("../../node_modules/.cache", import.meta.url));
  mkdirSync(cache, { recursive: true });
  const extensions = mkdtempSync(join(cache, "vscode-")); // esbuild writes only inside the project
  await stage(join(extensions, "talus"));
  const home = mkdtempSync(join(tmpdir(), "talus-vscode-"));
  const [folder, data, linked] = ["specs", "data", "extensions"].map((name) => join(home, name));
  symlinkSync(extensions, linked); // code-server finds no extension in a path with a space
  for (const path of [folder, join(data, "User")]) mkdirSync(path, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  writeFileSync(join(data, "User/settings.json"), JSON.stringify({ ...quietSettings, ...ownNode, ...settings }));
  return { home, folder, data, extensions, linked };
}

/** Writes `files` to a folder, and opens `file` in VS Code with the extension installed. */
export async function showInEditor(
  files: Readonly<Record<string, string>>,
  file: string,
  settings: Readonly<Record<string, unknown>> = {},
): Promise<Shown> {
  const { home, folder, data, extensions, linked } = await prepareFolders(files, settings);
  const words = ["--auth=none", "--bind-addr=127.0.0.1:0", "--disable-telemetry", "--disable-update-check"];
  const server = spawn(command ?? "", [...words, `--user-data-dir=${data}`, `--extensions-dir=${linked}`, folder], {
    // code-server needs its own bundled Node
    env: { ...process.env, HOME: home, PATH: `${dirname(command ?? "")}${delimiter}${process.env.PATH}` },
    stdio: ["ignore", "pipe", "ignore"],
    detached: true, // its own process group, so that all its processes can be killed together
  });
  let chrome: Browser | null = null;
  const end = async (): Promise<void> => {
    await chrome?.close();
    const ended = once(server, "close");
    process.kill(-(server.pid ?? 0), "SIGKILL"); // a process that shuts down still writes to its home
    await ended;
    for (const path of [home, extensions]) rmSync(path, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    // the server chooses a free port, and prints its address
    const address = await new Promise<string>((resolve) => {
      server.stdout.on("data", (text: Buffer) => {
        const found = /http:\/\/127\.0\.0\.1:\d+/.exec(text.toString());
        if (found !== null) resolve(found[0]);
      });
    });
    chrome = await chromium.launch({ executablePath: browser ?? "" });
    const page = await chrome.newPage({ viewport: { width: 1280, height: 800 } });
    page.setDefaultTimeout(60_000);
    const opened = JSON.stringify([["openFile", `vscode-remote://${new URL(address).host}${folder}/${file}`]]);
    await page.goto(`${address}/?${new URLSearchParams({ folder, payload: opened })}`);
    return { page, end };
  } catch (error) {
    await end();
    throw error;
  }
}
