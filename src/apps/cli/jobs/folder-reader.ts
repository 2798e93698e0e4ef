import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ReadFile } from "../../../api/jobs/job-files.ts";

/** Reads the files of a folder; null for one that is not there. */
export function folderReader(folder: string): ReadFile {
  return (name) => {
    try {
      return readFileSync(join(folder, name), "utf8");
    } catch {
      return null;
    }
  };
}
