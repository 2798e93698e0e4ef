// Keeps the output of Quint's compiler in the user's cache directory. An entry is valid for one installation of Quint,
// one command line and the exact contents of all source files. A cache that cannot be read or written is not used.
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, realpathSync, renameSync, rmSync, statSync } from "node:fs";
import { existsSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { findProgram, thisSystem } from "../../base/platform.node.ts";
import type { SourceMap } from "./source-places.ts";

/** The result of the compiler: the text of its IR, and the locations of the nodes. */
export interface CompilerOutput {
  readonly compiled: string;
  readonly sourceMap: SourceMap;
}

export interface CacheEntry {
  read(): CompilerOutput | null;
  /** Does nothing if a source has changed since `startedAt`, a time of the file system: the compiler may have read an
   *  older text. */
  write(output: CompilerOutput, startedAt: number): void;
}

/** Older entries are removed. */
const maxEntries = 32;

const hashOf = (content: string | Uint8Array): string => createHash("sha256").update(content).digest("hex");
const sourcesOf = ({ sourceMap }: CompilerOutput): readonly string[] => Object.values(sourceMap.sourceIndex);

/** Returns null if `work` throws. */
function attempt<T>(work: () => T): T | null {
  try {
    return work();
  } catch {
    return null;
  }
}

/** Returns the entry for a command line of Quint; null if Quint's version cannot be told without starting it. */
export function cacheEntry(words: readonly string[]): CacheEntry | null {
  const compiler = attempt(installation);
  const { XDG_CACHE_HOME, LOCALAPPDATA } = thisSystem.environment;
  const folder = attempt(() => XDG_CACHE_HOME || LOCALAPPDATA || join(homedir(), ".cache"));
  if (compiler === null || folder === null) return null;
  const path = join(folder, "talus", "quint", `${hashOf(JSON.stringify([compiler, words]))}.json`);
  // the checksum covers the output too, so that a damaged entry is compiled again
  const checksumOf = (output: CompilerOutput): string =>
    hashOf(JSON.stringify([sourcesOf(output).map((file) => hashOf(readFileSync(file))), output]));
  return {
    read: () =>
      attempt(() => {
        const { checksum, output } = JSON.parse(readFileSync(path, "utf8"));
        return checksum === checksumOf(output) ? output : null;
      }),
    write: (output, startedAt) =>
      void attempt(() => {
        const checksum = checksumOf(output);
        if (sourcesOf(output).every((file) => statSync(file).ctimeMs <= startedAt))
          store(path, JSON.stringify({ checksum, output }));
      }),
  };
}

function store(path: string, text: string): void {
  const folder = dirname(path);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  writeFileSync(`${path}.${process.pid}`, text);
  renameSync(`${path}.${process.pid}`, path);
  const entries = readdirSync(folder).map((name) => ({ name, time: statSync(join(folder, name)).mtimeMs }));
  for (const { name } of entries.sort((a, b) => b.time - a.time).slice(maxEntries)) rmSync(join(folder, name));
}

/** Identifies the npm package that `quint` on the PATH starts, by its manifest. Null for any other program, which may
 *  be the shim of a version manager. */
function installation(): string | null {
  const shims = (thisSystem.environment.PATH ?? "")
    .split(delimiter)
    .filter((folder) => existsSync(join(folder, "quint.cmd")));
  const program = findProgram("quint");
  // the program is dist/src/cli.js; on Windows, npm writes a script beside or into node_modules
  const roots =
    program === null
      ? shims
          .slice(0, 1)
          .flatMap((shim) => ["node_modules", ".."].map((up) => join(shim, up, "@informalsystems/quint")))
      : [join(realpathSync(program), "../../..")];
  const manifest = roots.map((root) => join(root, "package.json")).find(existsSync);
  if (manifest === undefined) return null;
  const { name, version } = JSON.parse(readFileSync(manifest, "utf8"));
  return name === "@informalsystems/quint" ? `${manifest} ${version}` : null;
}
