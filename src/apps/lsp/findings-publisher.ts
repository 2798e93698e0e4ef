import { type Connection, type Diagnostic as Shown, DiagnosticSeverity } from "vscode-languageserver/node";
import { nextTurn } from "../../runtime/next-turn.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { findingsOf, rememberParsed } from "../language/index.ts";
import { reportBug } from "../cli/bug-report.ts";
import { isFile, type Workspace } from "./workspace.ts";

const warmEnough = 5;
/** A message takes one turn to arrive and one to be dispatched. */
const turnsOfMessage = 3;

/** Keeps the findings that an editor shows as new as the texts. Reads one file at a time, the one that was changed last
 *  first, and looks for messages in between. */
export class FindingsPublisher {
  readonly #workspace: Workspace;
  readonly #connection: Connection;
  readonly #showsRelated: boolean;
  /** For each open file what was found from there, by the path of the finding; and all files that were read. */
  readonly #found = new Map<string, ReadonlyMap<string, readonly Shown[]>>();
  readonly #read = new Map<string, ReadonlySet<string>>();
  readonly #shown = new Set<string>();
  #waiting: readonly string[] = [];
  #running = false;
  #hasFailed = false;
  #warm = 0; // times that something was read for no other reason

  constructor(workspace: Workspace, connection: Connection, showsRelated: boolean) {
    this.#showsRelated = showsRelated;
    this.#workspace = workspace;
    this.#connection = connection;
  }

  /** The text of an open file is another one. */
  changed(path: string): void {
    const others = [...this.#read].filter(([other, read]) => other !== path && read.has(path)).map(([other]) => other);
    this.#enqueue([path, ...others]);
  }

  /** Files were opened, created or removed: a module that was missing may be there. */
  changedAll(first: readonly string[] = []): void {
    this.#enqueue([...first, ...this.#workspace.open]);
  }

  closed(path: string): void {
    const before = this.#found.get(path);
    this.#found.delete(path);
    this.#read.delete(path);
    this.#waiting = this.#waiting.filter((one) => one !== path);
    for (const file of before?.keys() ?? []) this.#show(file);
    this.changedAll();
  }

  #enqueue(paths: readonly string[]): void {
    this.#waiting = [...new Set([...paths, ...this.#waiting])];
    if (!this.#running) void this.#work();
  }

  async #work(): Promise<void> {
    this.#running = true;
    while (this.#waiting.length > 0) {
      await this.#messagesRead();
      const [path, ...rest] = this.#waiting;
      this.#waiting = rest;
      if (path === undefined) continue;
      try {
        this.#publish(path);
        if (this.#waiting.length === 0) await this.#warmUp(path);
      } catch (error) {
        this.#tellBug(error);
      }
    }
    this.#running = false;
  }

  /** Resolves when all key presses that have come in the meantime are known: only the last text is read. */
  async #messagesRead(): Promise<void> {
    for (let before: readonly string[] | null = null; before !== this.#waiting; ) {
      before = this.#waiting;
      for (let i = 0; i < turnsOfMessage; i++) await nextTurn();
    }
  }

  /** An editor goes on without the findings of one text. Only the first bug is told, because others follow with each key. */
  #tellBug(error: unknown): void {
    if (!this.#hasFailed) this.#connection.console.error(reportBug(error, ["lsp"]).message);
    this.#hasFailed = true;
  }

  /** Reads a file some more times while nobody types. V8 compiles code that runs often, so the first key presses are answered as
   *  fast as later ones. */
  async #warmUp(path: string): Promise<void> {
    for (; this.#warm < warmEnough && this.#waiting.length === 0; this.#warm++) {
      const parse = rememberParsed();
      findingsOf(path, { ...this.#workspace.place, parse, parseAlgorithms: parse });
      await nextTurn();
    }
  }

  #publish(path: string): void {
    const { diagnostics, sources } = this.#workspace.present.findings(path);
    const found = new Map<string, Shown[]>([[path, []]]);
    for (const diagnostic of diagnostics) {
      if (diagnostic.code === "E204" && !isFile(path)) continue; // it has no file name yet
      const file =
        sources.has(diagnostic.span.file) && !diagnostic.span.file.startsWith("<") ? diagnostic.span.file : path;
      found.set(file, [...(found.get(file) ?? []), this.#shape(diagnostic, file)]);
    }
    const before = this.#found.get(path);
    this.#found.set(path, found);
    this.#read.set(path, new Set(sources.keys()));
    for (const file of new Set([...found.keys(), ...(before?.keys() ?? [])])) this.#show(file);
  }

  /** Sends what was found in a file from all open ones, each finding once. */
  #show(file: string): void {
    const all = [...this.#found.values()].flatMap((found) => found.get(file) ?? []);
    const diagnostics = [
      ...new Map(all.map((one) => [JSON.stringify([one.code, one.range, one.message]), one])).values(),
    ];
    if (diagnostics.length === 0 && !this.#shown.has(file) && !this.#found.has(file)) return;
    this.#shown.add(file);
    const version = this.#workspace.versionOf(file);
    const uri = this.#workspace.uriOf(file);
    void this.#connection.sendDiagnostics({ uri, ...(version === null ? {} : { version }), diagnostics });
  }

  #shape({ code, severity, message, hint, span, related = [] }: Diagnostic, file: string): Shown {
    const workspace = this.#workspace;
    const places = related.filter(({ span: { file: other } }) => workspace.document(other) !== null);
    return {
      code,
      source: "talus",
      severity: severities[severity],
      message: hint === undefined ? message : `${message}\n${hint}`,
      range: workspace.range(span.file === file ? span : { file, start: 0, end: 0 }),
      relatedInformation: !this.#showsRelated
        ? undefined
        : places.map((one) => ({
            message: one.message,
            location: { uri: workspace.uriOf(one.span.file), range: workspace.range(one.span) },
          })),
    };
  }
}

const severities = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  note: DiagnosticSeverity.Information,
} as const;
