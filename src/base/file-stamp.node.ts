import { statSync } from "node:fs";

/** Returns a text that changes when the file is written, replaced, created or removed. Anything but a regular file has
 *  the stamp of a missing one. */
export function fileStamp(path: string): string {
  try {
    const stats = statSync(path);
    return stats.isFile() ? `${stats.ino} ${stats.size} ${stats.mtimeMs}` : "";
  } catch {
    return "";
  }
}
