import type { ChildProcess } from "node:child_process";
import { languages } from "vscode";
import { LanguageClient, WorkDoneProgressCancelNotification } from "vscode-languageclient/node";
import { type Answer, type Question, toneOf, type Verdict } from "./answer.ts";
import type { AnswerPanel } from "./answer-panel.ts";
import { runProgress } from "./run-progress.ts";
import type { VerdictLines } from "./verdict-lines.ts";

/** A client of `talus lsp` that shows progress and answers. `start` starts that server. */
export function createClient(
  start: () => Promise<ChildProcess>,
  panel: AnswerPanel,
  lines: VerdictLines,
): LanguageClient {
  const documentSelector = [{ language: "tlaplus" }, { language: "tlaplus_cfg" }];
  const status = languages.createLanguageStatusItem("talus", documentSelector);
  status.text = "Talus";
  status.command = { command: "talus.showAnswer", title: "Show the last result" };
  const tell = (question: Question, answer: Answer): void => {
    client.outputChannel.appendLine(`${answer.text}\n`);
    status.text = answer.headline;
    panel.set(question, answer);
    if (question.command === "explain" || question.command === "induct" || toneOf(answer.verdict) === "bad")
      panel.open();
  };
  const client = new LanguageClient("talus", "Talus", start, {
    documentSelector,
    initializationOptions: { showsAnswers: true },
    middleware: {
      handleWorkDoneProgress: runProgress((token) => {
        void client.sendNotification(WorkDoneProgressCancelNotification.type, { token });
      }),
      executeCommand: async (command, [question], next) => {
        lines.expect(question);
        status.busy = true;
        const answer: Answer | null | undefined = await next(command, [question]).finally(() => {
          status.busy = false;
        });
        if (answer) tell(question, answer);
        return answer;
      },
      // The verdict, which the server puts there for other editors, stands after the line.
      provideCodeLenses: async (document, token, next) => {
        const lenses = (await next(document, token)) ?? [];
        for (const { command } of lenses)
          if (command?.command === "talus.run") command.title = command.arguments?.[0].command;
        return lenses;
      },
    },
  });
  client.onNotification("talus/verdict", (verdict: Verdict) => lines.add(verdict));
  return client;
}
