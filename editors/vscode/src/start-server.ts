import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { window, workspace } from "vscode";
import { commandLine } from "../../../src/base/platform.node.ts";

/** Starts `talus lsp`: that of the settings or, where there is none that can run, the one at `bundled` with the Node that runs
 *  VS Code's extensions. */
export async function startServer(bundled: string): Promise<ChildProcess> {
  const settings = workspace.getConfiguration("talus");
  const path = settings.get("path", "").trim();
  const words = ["lsp", ...settings.get<readonly string[]>("arguments", [])];
  if (path !== "")
    try {
      const { program, args, shell } = commandLine(path, words);
      return await started(spawn(program, args, { shell, windowsHide: true }));
    } catch {
      void window.showErrorMessage(`${path} in the setting talus.path cannot be run. Using the bundled Talus instead.`);
    }
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: "1" };
  return started(spawn(process.execPath, [bundled, ...words], { env, windowsHide: true }));
}

async function started(server: ChildProcess): Promise<ChildProcess> {
  await once(server, "spawn");
  return server;
}
