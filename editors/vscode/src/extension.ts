import { commands, type Disposable, type ExtensionContext, window, workspace } from "vscode";
import type { LanguageClient } from "vscode-languageclient/node";
import type { Question } from "./answer.ts";
import { AnswerPanel } from "./answer-panel.ts";
import { createClient } from "./create-client.ts";
import { nameConfigurations } from "./name-configurations.ts";
import { findObstacle, type ServerSettings, startServer } from "./start-server.ts";
import { VerdictLines } from "./verdict-lines.ts";

let client: LanguageClient | undefined;

/** Starts Talus; VS Code calls it where there is a TLA+ file. */
export async function activate(context: ExtensionContext): Promise<void> {
  const panel = new AnswerPanel();
  const lines = new VerdictLines();
  const bundled = context.asAbsolutePath("server/bin/talus.js");
  client = createClient(() => startServer(serverSettings(), bundled), panel, lines);
  context.subscriptions.push(panel, lines, nameConfigurations(), ...offerCommands(client, panel));
  await restart(client);
}

function serverSettings(): ServerSettings {
  const settings = workspace.getConfiguration("talus");
  const [path, nodePath] = ["path", "nodePath"].map((name) => settings.get(name, "").trim());
  return { path, nodePath, arguments: settings.get<readonly string[]>("arguments", []) };
}

/** Starts the server anew, or says why it cannot. A client whose start has failed cannot be started again, so the
 *  settings are tested first. */
async function restart(client: LanguageClient): Promise<void> {
  const obstacle = await findObstacle(serverSettings());
  if (client.isRunning()) await client.stop();
  if (obstacle === null) return client.start();
  void window.showErrorMessage(obstacle.message, "Open Settings").then((choice) => {
    if (choice !== undefined) void commands.executeCommand("workbench.action.openSettings", obstacle.setting);
  });
}

/** Ends the server. */
export async function deactivate(): Promise<void> {
  await client?.stop();
}

function offerCommands(client: LanguageClient, panel: AnswerPanel): readonly Disposable[] {
  const ask = (command: Question["command"]) => async () => {
    const uri = window.activeTextEditor?.document.uri.toString();
    if (uri === undefined) return;
    const question: Question = { command, uri, name: null };
    await commands.executeCommand("talus.run", question);
  };
  return [
    commands.registerCommand("talus.check", ask("check")),
    commands.registerCommand("talus.prove", ask("prove")),
    commands.registerCommand("talus.induct", ask("induct")),
    commands.registerCommand("talus.explain", ask("explain")),
    commands.registerCommand("talus.showAnswer", () => panel.open()),
    commands.registerCommand("talus.showOutput", () => client.outputChannel.show()),
    commands.registerCommand("talus.restart", () => restart(client)),
    workspace.onDidChangeConfiguration((event) => (event.affectsConfiguration("talus") ? restart(client) : null)),
  ];
}
