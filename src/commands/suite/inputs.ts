// Records the files that a run has read, so that `talus test` can reuse its result as long as none of them changes.
import type { FileHost } from "../../frontend/module/loaded.ts";

/** The content hash of each file that a run looked up, by path; null for a file that did not exist. */
export type Inputs = Readonly<Record<string, string | null>>;

/** Returns the inputs of a run. Null if it read the environment, since any variable may then matter. */
export function inputsOf(texts: ReadonlyMap<string, string | null>, environment: WatchedEnvironment): Inputs | null {
  if (environment.wasRead) return null;
  return Object.fromEntries([...texts].sort().map(([path, text]) => [path, text === null ? null : hashOf(text)]));
}

/** Whether every input file still has its recorded hash. */
export function areUnchanged(inputs: Inputs, host: FileHost): boolean {
  return Object.entries(inputs).every(([path, hash]) => {
    const text = host.read(path);
    return (text === null ? null : hashOf(text)) === hash;
  });
}

/** Returns the first 128 bits of the SHA-256 hash, in hexadecimal. */
export function hashOf(text: string): string {
  const { createHash } = process.getBuiltinModule("node:crypto"); // loaded late, since most runs hash nothing
  return createHash("sha256").update(text).digest("hex").slice(0, 32);
}

/** An environment that records whether a spec has read it. A spec always reads it whole, by iteration. */
export class WatchedEnvironment extends Map<string, string> {
  wasRead = false;

  override [Symbol.iterator](): ReturnType<Map<string, string>["entries"]> {
    this.wasRead = true;
    return super.entries();
  }
}
