import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { inject } from "vitest";
import { afterEachFile } from "../../after-each-file.ts";
import {
  type ClientCapabilities,
  createProtocolConnection,
  DidChangeTextDocumentNotification,
  DidOpenTextDocumentNotification,
  ExitNotification,
  InitializedNotification,
  InitializeRequest,
  type Position,
  type ProtocolConnection,
  PublishDiagnosticsNotification,
  type PublishDiagnosticsParams,
  ShutdownRequest,
  StreamMessageReader,
  StreamMessageWriter,
} from "vscode-languageserver-protocol/node";

const started: Editor[] = [];
afterEachFile(() => Promise.all(started.splice(0).map((editor) => editor.end())));

/** An LSP client of the bundled `talus lsp`, with its own temporary folder. */
export class Editor {
  readonly connection: ProtocolConnection;
  readonly child: ChildProcess;
  readonly #directory: string;
  readonly #texts = new Map<string, { readonly text: string; readonly version: number }>();
  readonly #published: PublishDiagnosticsParams[] = [];
  #listeners: (() => void)[] = [];

  private constructor(directory: string) {
    this.#directory = directory;
    this.child = spawn(process.execPath, [join(inject("dist"), "start.mjs"), "lsp", "--stdio"], {
      cwd: directory,
      stdio: ["pipe", "pipe", "inherit"],
    });
    const { stdin, stdout } = this.child;
    if (stdin === null || stdout === null) throw new Error("pipes were asked for");
    this.connection = createProtocolConnection(new StreamMessageReader(stdout), new StreamMessageWriter(stdin));
    this.connection.onNotification(PublishDiagnosticsNotification.type, (params) => {
      this.#published.push(params);
      for (const listener of this.#listeners) listener();
    });
    this.connection.listen();
  }

  /** Starts a server in a folder with `files`. `early` runs before the request `initialize`. */
  static async start(
    files: Readonly<Record<string, string>>,
    capabilities: ClientCapabilities = {},
    early?: (editor: Editor) => Promise<void>,
  ): Promise<Editor> {
    const directory = mkdtempSync(join(tmpdir(), "talus-lsp-"));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
    const editor = new Editor(directory);
    started.push(editor);
    await early?.(editor);
    const rootUri = pathToFileURL(directory).href;
    await editor.connection.sendRequest(InitializeRequest.type, {
      processId: process.pid,
      rootUri,
      capabilities,
      workspaceFolders: [{ uri: rootUri, name: "test" }],
    });
    await editor.connection.sendNotification(InitializedNotification.type, {});
    return editor;
  }

  /** Returns the URI of a file in the folder. A name with a scheme, as of an untitled buffer, stays unchanged. */
  uri(name: string): string {
    return name.includes(":") ? name : pathToFileURL(join(this.#directory, name)).href;
  }

  async open(name: string, text: string): Promise<void> {
    this.#texts.set(name, { text, version: 1 });
    await this.connection.sendNotification(DidOpenTextDocumentNotification.type, {
      textDocument: { uri: this.uri(name), languageId: name.endsWith(".cfg") ? "cfg" : "tlaplus", version: 1, text },
    });
  }

  /** Replaces the whole text. */
  async change(name: string, text: string): Promise<void> {
    const version = (this.#texts.get(name)?.version ?? 0) + 1;
    this.#texts.set(name, { text, version });
    await this.connection.sendNotification(DidChangeTextDocumentNotification.type, {
      textDocument: { uri: this.uri(name), version },
      contentChanges: [{ text }],
    });
  }

  /** Returns the position of the `count`th occurrence of `word` in an open file, plus `shift` characters. */
  at(name: string, word: string, count = 1, shift = 0): { textDocument: { uri: string }; position: Position } {
    const { text } = this.#texts.get(name) ?? { text: "" };
    let offset = -1;
    for (let i = 0; i < count; i++) offset = text.indexOf(word, offset + 1);
    if (offset < 0) throw new Error(`'${word}' is not in ${name}`);
    const lines = text.slice(0, offset + shift).split("\n");
    const position = { line: lines.length - 1, character: lines.at(-1)?.length ?? 0 };
    return { textDocument: { uri: this.uri(name) }, position };
  }

  /** Waits until `isExpected` accepts the latest diagnostics of a file, and returns them as `line:column-column code
   *  message`. */
  async diagnosticsOf(name: string, isExpected: (lines: readonly string[]) => boolean): Promise<readonly string[]> {
    for (;;) {
      const last = this.#published.findLast(({ uri }) => uri === this.uri(name));
      const lines = last?.diagnostics.map(
        ({ range: { start, end }, code, message }) =>
          `${start.line + 1}:${start.character + 1}-${end.character + 1} ${code} ${message}`,
      );
      if (lines !== undefined && isExpected(lines)) return lines;
      await new Promise<void>((resolve) => this.#listeners.push(resolve));
    }
  }

  /** Shuts the server down, removes its folder, and returns its exit code. */
  async end(): Promise<number | null> {
    const { exitCode } = this.child;
    if (exitCode !== null) return exitCode;
    const ended = new Promise<number | null>((resolve) => this.child.once("exit", resolve));
    await this.connection.sendRequest(ShutdownRequest.type);
    await this.connection.sendNotification(ExitNotification.type);
    const code = await ended;
    this.connection.dispose();
    rmSync(this.#directory, { recursive: true, force: true });
    return code;
  }
}
