import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { window, workspace } from "vscode";

/** Starts `talus lsp`: that of the settings or, where there is none that can run, the one at `bundled` with the Node that runs
 *  VS Code's extensions. */
export async function startServer(bundled: string): Promise<ChildProcess> {
  const settings = workspace.getConfiguration("talus");
  const path = settings.get("path", "").trim();
  const words = ["lsp", ...settings.get<readonly string[]>("arguments", [])];
  if (path !== "")
    try {
      return await started(spawn(path, words, { shell: process.platform === "win32" })); // npm's commands are scripts there
    } catch {
      void window.showErrorMessage(`${path} in the setting talus.path cannot be run. Using the bundled Talus instead.`);
    }
  return started(spawn(process.execPath, [bundled, ...words], { env: { ...process.env, ELECTRON_RUN_AS_NODE: "1" } }));
}

async function started(server: ChildProcess): Promise<ChildProcess> {
  await once(server, "spawn");
  return server;
}
