import type { Outside, WriteFile } from "../../core/outside/outside.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Algorithm } from "../../core/trace/algorithm.ts";
import type { Renaming } from "../pluscal/index.ts";
import type { ModuleNode, Unit } from "../syntax/tree.ts";
import type { Divergence, ParsedFile, TextChoice } from "./parse-file.ts";

/** The root module and every module that it reaches by EXTENDS or INSTANCE, by name. Nested modules stay inside their
 *  parents. */
export interface LoadedModules {
  readonly root: ModuleNode;
  readonly modules: ReadonlyMap<string, ModuleNode>;
  /** Text of every file that was read, by the `file` of its spans; for code frames. */
  readonly sources: ReadonlyMap<string, string>;
  /** What expressions of the spec read: files as they are named, else beside the root module. */
  readonly outside: Outside;
  /** Definitions that only stand in for a Java override, and so have no value. */
  readonly placeholders?: ReadonlySet<Unit>;
  /** Definitions in a project's copy of a library module, each with the built-in module whose operator replaces it. */
  readonly replaced?: ReadonlyMap<object, ModuleNode>;
}

/** Access to files, so that passes stay pure: text of a file, or null where there is none. */
export interface FileHost {
  read(path: string): string | null;
  /** Names of the files of a directory ("" is the present one); empty where there is none. */
  list?(directory: string): readonly string[];
  /** Variables of the environment; none where this is left out. */
  readonly environment?: ReadonlyMap<string, string>;
  /** Why a file that is there was not read, in words that follow a colon: "permission denied". Null where there is no
   *  such file. */
  why?(path: string): string | null;
  /** The path from the root of the disk; absent where there is no disk. */
  fullPath?(path: string): string;
  /** Opens a log, which may be too large for `read`. Null or absent: use `read`. */
  open?(path: string): Promise<TextStream | null>;
  /** Lets the spec write files, see `writingHost`. Absent: the operators that write do nothing. */
  readonly write?: WriteFile;
  /** How another thread reads the same files; absent: only this one can. */
  readonly shared?: SharedFiles;
  /** Limits the data that expressions read; absent: no limit. */
  readonly restriction?: DataRestriction;
  /** Replaces `parseFile` wherever a model is read through this host. */
  readonly parse?: ParseFile;
}

/** The reasons why expressions may not read some data; null where they may. */
export interface DataRestriction {
  file(path: string): string | null;
  readonly environment: string | null;
}

/** An open text file. Each call of `chunks` reads it from the start, and throws if that fails. */
export interface TextStream {
  readonly chunks: () => AsyncIterable<string>;
  readonly close: () => Promise<void>;
}

/** Files that several threads can read. */
export interface SharedFiles {
  readonly texts: ReadonlyMap<string, string>;
  /** Whether files that are not among `texts` are read from the disk. */
  readonly disk: boolean;
}

/** Whether there is such a file, be it one that can be read or not. */
export function isThere(path: string, host: FileHost): boolean {
  return host.read(path) !== null || (host.why?.(path) ?? null) !== null;
}

/** Reads the modules of a text. One that remembers texts spares an editor most of the work. */
export type ParseFile = (text: string, file: string, choice?: TextChoice) => ParsedFile;

export interface LoadResult {
  /** Null where there is an error. */
  readonly loaded: LoadedModules | null;
  /** All that could be read in spite of errors, for editors; null where there is no root module. */
  readonly partial: LoadedModules | null;
  readonly sources: ReadonlyMap<string, string>; // also when loading failed
  /** Of the PlusCal algorithms in these files, in the order in which the files were read. */
  readonly algorithms: readonly Algorithm[];
  readonly divergences: readonly Divergence[];
  /** The labels and variables that their translations rename. */
  readonly renamings: readonly Renaming[];
  readonly diagnostics: readonly Diagnostic[];
}
