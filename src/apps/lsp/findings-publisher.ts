import { type Connection, type Diagnostic as LspDiagnostic, DiagnosticSeverity } from "vscode-languageserver/node";
import { nextTurn } from "../../runtime/next-turn.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { findingsOf, rememberParsed } from "../language/index.ts";
import { reportBug } from "../cli/bug-report.ts";
import { isFile, type Workspace } from "./workspace.ts";

/** The number of extra analyses after which V8 has compiled the hot code. */
const warmUpRuns = 5;
/** Event loop turns to wait for pending messages. A message takes one turn to arrive and one to be dispatched. */
const turnsPerMessage = 3;

/** Keeps the editor's diagnostics up to date. Analyses one file at a time, the most recently changed first, and handles
 *  incoming messages in between. */
export class FindingsPublisher {
  readonly #workspace: Workspace;
  readonly #connection: Connection;
  readonly #showsRelated: boolean;
  /** For each open file, the diagnostics of its analysis, grouped by the file that they are in. */
  readonly #found = new Map<string, ReadonlyMap<string, readonly LspDiagnostic[]>>();
  /** For each open file, the files that its analysis loaded. */
  readonly #dependencies = new Map<string, ReadonlySet<string>>();
  /** For each file that was run, returns the diagnostics of those runs whose texts are unchanged. */
  readonly #ofRuns = new Map<string, () => readonly Diagnostic[]>();
  readonly #publishedFiles = new Set<string>();
  /** The files to analyse. Every change replaces the array, which is how `#awaitPendingEdits` notices one. */
  #queue: readonly string[] = [];
  #running = false;
  #hasFailed = false;
  #warmUps = 0; // the number of warm-up analyses so far

  constructor(workspace: Workspace, connection: Connection, showsRelated: boolean) {
    this.#showsRelated = showsRelated;
    this.#workspace = workspace;
    this.#connection = connection;
  }

  /** Called when an open file changes. Queues it and the open files that depend on it. */
  changed(path: string): void {
    const dependents = [...this.#dependencies]
      .filter(([other, loaded]) => other !== path && loaded.has(path))
      .map(([other]) => other);
    this.#enqueue([path, ...dependents]);
  }

  /** Called when files are opened, created or removed. Queues all open files, since a missing module may exist now. */
  changedAll(first: readonly string[] = []): void {
    this.#enqueue([...first, ...this.#workspace.open]);
  }

  /** Called after a run on a file. */
  ran(path: string, current: () => readonly Diagnostic[]): void {
    this.#ofRuns.set(path, current);
    if (this.#found.has(path)) this.#enqueue([path]);
  }

  /** Called when a file is closed. Withdraws the diagnostics that came from its analysis. */
  closed(path: string): void {
    const before = this.#found.get(path);
    this.#found.delete(path);
    this.#dependencies.delete(path);
    this.#queue = this.#queue.filter((item) => item !== path);
    for (const file of before?.keys() ?? []) this.#publishFile(file);
    this.changedAll();
  }

  #enqueue(paths: readonly string[]): void {
    this.#queue = [...new Set([...paths, ...this.#queue])];
    if (!this.#running) void this.#drainQueue();
  }

  async #drainQueue(): Promise<void> {
    this.#running = true;
    while (this.#queue.length > 0) {
      await this.#awaitPendingEdits();
      const [path, ...rest] = this.#queue;
      this.#queue = rest;
      if (path === undefined) continue;
      try {
        this.#analyse(path);
        if (this.#queue.length === 0) await this.#warmUp(path);
      } catch (error) {
        this.#logInternalError(error);
      }
    }
    this.#running = false;
  }

  /** Resolves once all pending edits have been received, so that only the latest text is analysed. */
  async #awaitPendingEdits(): Promise<void> {
    let before: readonly string[];
    do {
      before = this.#queue;
      for (let i = 0; i < turnsPerMessage; i++) await nextTurn();
    } while (before !== this.#queue);
  }

  /** Logs an internal error; the editor continues without that file's diagnostics. Only the first error is logged,
   *  because each key press would cause another. */
  #logInternalError(error: unknown): void {
    if (!this.#hasFailed) this.#connection.console.error(reportBug(error, ["lsp"]).message);
    this.#hasFailed = true;
  }

  /** Analyses a file a few more times while the user is idle. This lets V8 compile the hot code, so the first key
   *  presses are answered as fast as later ones. */
  async #warmUp(path: string): Promise<void> {
    for (; this.#warmUps < warmUpRuns && this.#queue.length === 0; this.#warmUps++) {
      const parse = rememberParsed();
      findingsOf(path, { ...this.#workspace.environment, parse, parseAlgorithms: parse });
      await nextTurn();
    }
  }

  #analyse(path: string): void {
    const { diagnostics, sources } = this.#workspace.snapshot.findings(path);
    const found = new Map<string, LspDiagnostic[]>([[path, []]]);
    for (const diagnostic of [...diagnostics, ...(this.#ofRuns.get(path)?.() ?? [])]) {
      // E204 says that module and file have different names, but an untitled buffer has no name yet
      if (diagnostic.code === "E204" && !isFile(path)) continue;
      // a diagnostic in a library module such as <Functions>, or without a location, is shown in the analysed file
      const isInUserFile = sources.has(diagnostic.span.file) && !diagnostic.span.file.startsWith("<");
      const file = isInUserFile ? diagnostic.span.file : path;
      found.set(file, [...(found.get(file) ?? []), this.#toLspDiagnostic(diagnostic, file)]);
    }
    const before = this.#found.get(path);
    this.#found.set(path, found);
    this.#dependencies.set(path, new Set(sources.keys()));
    for (const file of new Set([...found.keys(), ...(before?.keys() ?? [])])) this.#publishFile(file);
  }

  /** Publishes the diagnostics in `file`, collected from the analyses of all open files, without duplicates. */
  #publishFile(file: string): void {
    const all = [...this.#found.values()].flatMap((found) => found.get(file) ?? []);
    const unique = new Map(all.map((item) => [JSON.stringify([item.code, item.range, item.message]), item]));
    const diagnostics = [...unique.values()];
    if (diagnostics.length === 0 && !this.#publishedFiles.has(file) && !this.#found.has(file)) return;
    this.#publishedFiles.add(file);
    const version = this.#workspace.versionOf(file);
    const uri = this.#workspace.uriOf(file);
    void this.#connection.sendDiagnostics({ uri, ...(version === null ? {} : { version }), diagnostics });
  }

  #toLspDiagnostic({ code, severity, message, hint, span, related = [] }: Diagnostic, file: string): LspDiagnostic {
    const workspace = this.#workspace;
    const locatedNotes = related.filter(({ span: { file: other } }) => workspace.document(other) !== null);
    return {
      code,
      source: "talus",
      severity: severities[severity],
      message: hint === undefined ? message : `${message}\n${hint}`,
      range: workspace.range(span.file === file ? span : { file, start: 0, end: 0 }),
      relatedInformation: !this.#showsRelated
        ? undefined
        : locatedNotes.map((item) => ({
            message: item.message,
            location: { uri: workspace.uriOf(item.span.file), range: workspace.range(item.span) },
          })),
    };
  }
}

const severities = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  note: DiagnosticSeverity.Information,
} as const;
