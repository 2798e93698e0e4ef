import { fileStamp } from "../../base/file-stamp.node.ts";
import type { FileHost } from "../module/loaded.ts";

/** Takes a file that a run depends on, with its `fileStamp` from before the run has read it. */
export type InputListener = (path: string, stamp: string) => void;

/** Wraps a host so that it reports each file before it first reads it, also a missing one. */
export function reportingHost(host: FileHost, onInput: InputListener): FileHost {
  const reported = new Set<string>();
  const read = (path: string): string | null => {
    if (!reported.has(path)) onInput(path, fileStamp(path));
    reported.add(path);
    return host.read(path);
  };
  return { ...host, read };
}
