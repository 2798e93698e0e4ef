import { sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { TextDocument } from "vscode-languageserver-textdocument";
import type { Position, Range } from "vscode-languageserver/node";
import { remember } from "../../base/remember.ts";
import type { Span } from "../../base/span.ts";
import {
  findingsOf,
  modelOf,
  modelTexts,
  parseAlgorithms,
  type Environment,
  rememberParsed,
  type View,
  viewOf,
} from "../language/index.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import { entriesOf, isToolFolder } from "../../commands/suite/find-files.ts";

/** The editor's open documents, overlaid on the disk, and the cached analyses of them. Paths use forward slashes. */
export class Workspace {
  readonly #open = new Map<string, TextDocument>(); // by path
  readonly #libraries: readonly string[];
  readonly #folders: readonly string[];
  readonly #parse = rememberParsed();
  readonly #parseAlgorithms = parseAlgorithms(this.#parse);
  #snapshot: Snapshot | null = null;

  /** `folders` are the workspace folders that the editor has open. */
  constructor(libraries: readonly string[], folders: readonly string[]) {
    this.#libraries = libraries;
    this.#folders = folders;
  }

  /** The paths of the modules in all folders that the editor knows. */
  modules(): readonly string[] {
    const found = modulesBelow([...this.#folders, ...this.#libraries]);
    return [...new Set([...this.#open.keys(), ...found])].filter((path) => path.endsWith(".tla"));
  }

  /** The paths of the open documents. */
  get open(): Iterable<string> {
    return this.#open.keys();
  }

  /** Sets the open document of a path. With null, the file on disk counts again. */
  set(path: string, document: TextDocument | null): void {
    if (document === null) this.#open.delete(path);
    else this.#open.set(path, document);
    this.forget();
  }

  /** Drops the cached analyses, for example because files on disk have changed. */
  forget(): void {
    this.#snapshot = null;
  }

  /** The texts of the open documents by path. They may differ from the files on disk. */
  get texts(): Readonly<Record<string, string>> {
    return Object.fromEntries([...this.#open].map(([path, document]) => [path, document.getText()]));
  }

  /** A snapshot of the current texts with their analyses. It does not see later changes. */
  get snapshot(): Snapshot {
    this.#snapshot ??= snapshotOf({
      host: memoryHost(this.texts, diskHost()),
      libraries: this.#libraries,
      parse: this.#parse,
      parseAlgorithms: this.#parseAlgorithms,
    });
    return this.#snapshot;
  }

  get environment(): Environment {
    return this.snapshot.environment;
  }

  view(path: string): View | null {
    return this.snapshot.view(path);
  }

  /** Returns the open document of a path, or else one read from disk; null if there is no such file. */
  document(path: string): TextDocument | null {
    return this.#open.get(path) ?? this.snapshot.closed(path);
  }

  /** Null for a file that is not open. */
  versionOf(path: string): number | null {
    return this.#open.get(path)?.version ?? null;
  }

  /** Returns the URI of a path, spelled as the client spells it if the document is open. */
  uriOf(path: string): string {
    return this.#open.get(path)?.uri ?? uriOf(path);
  }

  offset(path: string, position: Position): number {
    return this.document(path)?.offsetAt(position) ?? 0;
  }

  /** Converts a span of offsets to LSP's lines and characters. A span in a missing file becomes an empty range. */
  range({ file, start, end }: Span): Range {
    const document = this.document(file);
    const zero = { line: 0, character: 0 };
    return document === null
      ? { start: zero, end: zero }
      : { start: document.positionAt(start), end: document.positionAt(end) };
  }
}

/** The analyses of a snapshot of the texts, each computed on demand and once per path. */
type Snapshot = ReturnType<typeof snapshotOf>;

function snapshotOf(environment: Environment) {
  return {
    environment,
    view: remember((path: string) => viewOf(path, environment)),
    /** The model, which gives the levels of definitions and the values of constants. */
    model: remember((path: string) => modelOf(path, environment)),
    findings: remember((path: string) => findingsOf(path, environment)),
    modelTexts: remember((path: string) => modelTexts(path, environment)),
    /** The document of a file that no editor has open. */
    closed: remember((path: string) => {
      const text = environment.host.read(path);
      return text === null ? null : TextDocument.create(uriOf(path), "tlaplus", 0, text);
    }),
  };
}

/** Returns the path of a document. A document without a file uses its URI as its path. */
export function pathOf(uri: string): string {
  if (uri === "file://") return "untitled:Untitled"; // an unnamed buffer of Neovim
  return uri.startsWith("file:") ? fileURLToPath(uri).replaceAll(sep, "/") : uri;
}

/** Whether the path is on the disk, unlike that of an untitled buffer. */
export function isFile(path: string): boolean {
  // a URI scheme has at least two characters, unlike a Windows drive
  return !/^[a-z][\w+.-]+:/i.test(path);
}

function uriOf(path: string): string {
  return isFile(path) ? pathToFileURL(path).href : path;
}

/** The maximum number of folders to scan, since an editor may be opened at the root of a disk. */
const maxFolders = 1_000;

/** Returns the paths of the `.tla` files in these folders and their subfolders, in breadth-first order. */
function modulesBelow(folders: readonly string[]): readonly string[] {
  const queue = [...folders];
  const found: string[] = [];
  for (let i = 0; i < Math.min(queue.length, maxFolders); i++) {
    for (const entry of entriesOf(queue[i])) {
      const path = `${queue[i]}/${entry.name}`;
      if (entry.isDirectory() && !isToolFolder(entry.name)) queue.push(path);
      else if (entry.name.endsWith(".tla")) found.push(path);
    }
  }
  return found;
}
