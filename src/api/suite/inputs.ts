import { createHash } from "node:crypto";
import type { FileHost } from "../../frontend/module/loaded.ts";

/** The files that a run has asked for, by path: a hash of the text, null for one that was not there. */
export type Inputs = Readonly<Record<string, string | null>>;

/** The files that a run has read. Null if it looked at variables of the environment, since any of them may matter. */
export function inputsOf(texts: ReadonlyMap<string, string | null>, environment: WatchedEnvironment): Inputs | null {
  if (environment.wasRead) return null;
  return Object.fromEntries([...texts].sort().map(([path, text]) => [path, text === null ? null : hashOf(text)]));
}

/** Whether the files are the same as they were then. */
export function areSame(inputs: Inputs, host: FileHost): boolean {
  return Object.entries(inputs).every(([path, hash]) => {
    const text = host.read(path);
    return (text === null ? null : hashOf(text)) === hash;
  });
}

export function hashOf(text: string): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 32);
}

/** Variables of the environment that know whether a spec has read them; it always reads all. */
export class WatchedEnvironment extends Map<string, string> {
  wasRead = false;

  override [Symbol.iterator](): ReturnType<Map<string, string>["entries"]> {
    this.wasRead = true;
    return super.entries();
  }
}
