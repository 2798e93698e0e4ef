import { readdirSync } from "node:fs";
import { resolve } from "node:path";
import type { FileHost } from "../module/loaded.ts";
import { readText, type ReadText } from "./read-text.ts";
import { dataRestriction } from "./data-access.ts";

/** Files of the disk, each read once in a run, so that texts and places stay in step. A file that cannot be read counts
 *  as none, and `why` tells the reason. */
export function diskHost(): FileHost {
  const files = new Map<string, ReadText>();
  const file = (path: string): ReadText => {
    const found = files.get(path) ?? readText(path);
    files.set(path, found);
    return found;
  };
  const restriction = dataRestriction();
  const { TALUS_REDIS_PASSWORD: _, ...variables } = process.env; // a spec could print it
  const readable = restriction?.environment == null ? Object.entries(variables) : [];
  return {
    restriction,
    environment: new Map(readable.map(([name, value]) => [name, value ?? ""] as const)),
    shared: { texts: new Map(), disk: true },
    read: (path) => file(path).text,
    open: async (path) => (await import("./open-stream.ts")).openStream(path),
    fullPath: (path) => resolve(path),
    why: (path) => file(path).reason,
    list: (directory) => {
      try {
        return readdirSync(directory === "" ? "." : directory).sort();
      } catch {
        return [];
      }
    },
  };
}
