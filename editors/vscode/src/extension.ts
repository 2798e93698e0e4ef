import { commands, type Disposable, type ExtensionContext, window, workspace } from "vscode";
import type { LanguageClient } from "vscode-languageclient/node";
import type { Question } from "./answer.ts";
import { AnswerPanel } from "./answer-panel.ts";
import { createClient } from "./create-client.ts";
import { nameConfigurations } from "./name-configurations.ts";
import { VerdictLines } from "./verdict-lines.ts";

let client: LanguageClient | undefined;

/** Starts Talus; VS Code calls it where there is a TLA+ file. */
export async function activate(context: ExtensionContext): Promise<void> {
  const panel = new AnswerPanel();
  const lines = new VerdictLines();
  client = createClient(context.asAbsolutePath("server/bin/talus.js"), panel, lines);
  context.subscriptions.push(panel, lines, nameConfigurations(), ...offerCommands(client, panel));
  await client.start();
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
    commands.registerCommand("talus.restart", () => client.restart()),
    workspace.onDidChangeConfiguration((event) => (event.affectsConfiguration("talus") ? client.restart() : null)),
  ];
}
