import { dirname, resolve } from "node:path";
import { Position, Range, Uri, ViewColumn, type WebviewPanel, window, workspace } from "vscode";
import type { Answer, Question } from "./answer.ts";
import { answerPage } from "./answer-page.ts";

/** One panel beside the editor, with the last answer. */
export class AnswerPanel {
  #last: { readonly question: Question; readonly answer: Answer } | null = null;
  #panel: WebviewPanel | null = null;

  /** Keeps an answer for `open`, and shows it where the panel is open. */
  set(question: Question, answer: Answer): void {
    this.#last = { question, answer };
    if (this.#panel !== null) this.#fill(this.#panel);
  }

  /** Shows the panel, without taking the cursor from the editor. */
  open(): void {
    if (this.#last === null) {
      void window.showInformationMessage("Talus has not run yet: click 'check' above an invariant.");
      return;
    }
    if (this.#panel !== null) {
      this.#panel.reveal(undefined, true);
      return;
    }
    const options = {
      enableScripts: true,
      retainContextWhenHidden: true,
      enableFindWidget: true,
      localResourceRoots: [],
    };
    const panel = window.createWebviewPanel(
      "talus",
      "Talus",
      { viewColumn: ViewColumn.Beside, preserveFocus: true },
      options,
    );
    panel.onDidDispose(() => {
      this.#panel = null;
    });
    panel.webview.onDidReceiveMessage(({ place }: { readonly place: string }) => this.#goTo(place));
    this.#panel = panel;
    this.#fill(panel);
  }

  dispose(): void {
    this.#panel?.dispose();
  }

  #fill(panel: WebviewPanel): void {
    if (this.#last === null) return;
    const { question, answer } = this.#last;
    panel.title = `Talus: ${question.name ?? nameOf(question.uri)}`;
    panel.webview.html = answerPage(answer);
  }

  /** Shows a place such as "Lock.tla:12:3" in an editor; a file without a folder is beside the spec, or somewhere in the
   *  workspace. */
  async #goTo(place: string): Promise<void> {
    const found = /^(.+?):(\d+)(?::(\d+))?$/.exec(place);
    if (found === null || this.#last === null) return;
    const [, file, line, column = "1"] = found;
    const beside = Uri.file(resolve(dirname(Uri.parse(this.#last.question.uri).fsPath), file));
    const isThere = await workspace.fs.stat(beside).then(
      () => true,
      () => false,
    );
    const uri =
      untitledBuffer(this.#last.question.uri, file) ??
      (isThere ? beside : (await workspace.findFiles(`**/${file}`, undefined, 1)).at(0));
    if (uri === undefined) return;
    const at = new Position(Number(line) - 1, Number(column) - 1);
    await window.showTextDocument(uri, { viewColumn: ViewColumn.One, selection: new Range(at, at) });
  }
}

/** Returns the untitled buffer `uri` if the server has checked it under the name `file`. */
function untitledBuffer(uri: string, file: string): Uri | undefined {
  const buffer = workspace.textDocuments.find((document) => document.isUntitled && document.uri.toString() === uri);
  const module = /-{4,}\s*MODULE\s+(\w+)/.exec(buffer?.getText() ?? "")?.[1];
  return file === `${module}.tla` ? buffer?.uri : undefined;
}

const nameOf = (uri: string): string => decodeURIComponent(uri.slice(uri.lastIndexOf("/") + 1));
