// Keeps the output of Quint's compiler in the user's cache directory. An entry is valid for one installation of Quint,
// one command line and the exact contents of all source files. A cache that cannot be read or written is not used.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, realpathSync, statSync } from "node:fs";
import { delimiter, join } from "node:path";
import { findProgram, thisSystem } from "../../base/platform.node.ts";
import { cacheFolder, storeInCache } from "../../base/user-cache.node.ts";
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
  const folder = attempt(() => cacheFolder("quint"));
  if (compiler === null || folder === null) return null;
  const path = join(folder, `${hashOf(JSON.stringify([compiler, words]))}.json`);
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
          storeInCache(path, JSON.stringify({ checksum, output }));
      }),
  };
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
