import { commands, MarkdownString, ThemeColor, type TextEditor, Uri, window, workspace, type CodeLens } from "vscode";
import { type Question, type Tone, toneOf, type Verdict } from "./answer.ts";

const colors: Readonly<Record<Tone, string>> = {
  good: "charts.green",
  bad: "charts.red",
  open: "editorCodeLens.foreground",
};
const signs: Readonly<Record<Tone, string>> = { good: "✓", bad: "✗", open: "?" };

/** Verdicts after the lines of the invariants and properties that they are about, until a spec changes. */
export class VerdictLines {
  /** Counts the changes of specs, and remembers the count at the start of each run: an answer about older texts is not shown. */
  #changes = 0;
  readonly #asked = new Map<string, number>();
  readonly #type = window.createTextEditorDecorationType({ after: { margin: "0 0 0 2em" } });
  #verdicts: readonly (Verdict & { readonly line: number })[] = [];
  readonly #files = workspace.createFileSystemWatcher("**/*.{tla,cfg}");
  readonly #listeners = [
    this.#files.onDidChange((uri) => this.#changeFile(uri)),
    this.#files.onDidCreate((uri) => this.#changeFile(uri)),
    this.#files.onDidDelete((uri) => this.#changeFile(uri)),
    window.onDidChangeVisibleTextEditors(() => this.#show()),
    workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length > 0 && document.languageId.startsWith("tlaplus")) this.#change();
    }),
  ];

  /** Announces the verdict of a run that starts now. */
  expect(question: Question): void {
    this.#asked.set(keyOf(question), this.#changes);
  }

  async add(verdict: Verdict): Promise<void> {
    const line = await lineOf(verdict);
    if (this.#asked.get(keyOf(verdict)) !== this.#changes) return;
    const others = this.#verdicts.filter(({ uri, name }) => uri !== verdict.uri || name !== verdict.name);
    this.#verdicts = [...others, { ...verdict, line }];
    this.#show();
  }

  /** Forgets all verdicts, because a text has changed that they may depend on. */
  #change(): void {
    this.#changes++;
    if (this.#verdicts.length === 0) return;
    this.#verdicts = [];
    this.#show();
  }

  dispose(): void {
    for (const one of [this.#type, this.#files, ...this.#listeners]) one.dispose();
  }

  /** A file that is open changes in its editor; that it is saved means nothing. */
  #changeFile(uri: Uri): void {
    if (!workspace.textDocuments.some((document) => document.uri.toString() === uri.toString())) this.#change();
  }

  #show(): void {
    for (const editor of window.visibleTextEditors) editor.setDecorations(this.#type, this.#decorations(editor));
  }

  #decorations({ document }: TextEditor) {
    return this.#verdicts
      .filter(({ uri }) => Uri.parse(uri).toString() === document.uri.toString())
      .map(({ line, verdict, headline, brief }) => {
        const tone = toneOf(verdict);
        const text = tone === "open" ? headline.split(/(?<=\.) /)[0] : brief; // the reason why nothing is known
        const more = new MarkdownString()
          .appendText(headline)
          .appendMarkdown("\n\n[Show the result](command:talus.showAnswer)");
        more.isTrusted = { enabledCommands: ["talus.showAnswer"] };
        return {
          range: document.lineAt(Math.min(line, document.lineCount - 1)).range,
          hoverMessage: more,
          renderOptions: { after: { contentText: `${signs[tone]} ${text}`, color: new ThemeColor(colors[tone]) } },
        };
      });
  }
}

const keyOf = ({ uri, name }: Pick<Question, "uri" | "name">): string => JSON.stringify([uri, name]);

/** The line of the code lenses for a name; the first one for a whole module. */
async function lineOf({ uri, name }: Verdict): Promise<number> {
  const lenses = await commands.executeCommand<readonly CodeLens[]>("vscode.executeCodeLensProvider", Uri.parse(uri));
  const lens = lenses.find(({ command }) => (command?.arguments?.at(0) as Question | undefined)?.name === name);
  return lens?.range.start.line ?? 0;
}
