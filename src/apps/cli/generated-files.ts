// Tells the files that Talus has written from those of the user. Most formats have no place for a checksum, and other
// tools read every file of an output folder, so the user's cache keeps the digest of each file. Without that record, a
// file counts as the user's: a lost cache costs a needless backup, but never a text.
import { createHash } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";
import { cacheFolder } from "../../base/user-cache.node.ts";
import { epochMilliseconds } from "../../runtime/clock.ts";

const keptMilliseconds = 180 * 24 * 3600 * 1000;

/** Records the present content of a file as generated. A cache that cannot be written is ignored. */
export function recordGenerated(path: string): void {
  try {
    const folder = cacheFolder("written");
    const name = recordName(path);
    fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
    fs.writeFileSync(join(folder, name), digestOfFile(path));
    if (name.startsWith("00")) removeOldRecords(folder); // for one path in 256, since it reads the whole folder
  } catch {
    // the next run keeps a backup
  }
}

/** Whether the file still has the content that `recordGenerated` saw. */
export function isGenerated(path: string): boolean {
  try {
    return fs.readFileSync(join(cacheFolder("written"), recordName(path)), "utf8") === digestOfFile(path);
  } catch {
    return false;
  }
}

const recordName = (path: string): string => createHash("sha256").update(fs.realpathSync.native(path)).digest("hex");

/** Reads in blocks, since a dump of states may not fit in memory. */
function digestOfFile(path: string): string {
  const hash = createHash("sha256");
  const block = Buffer.allocUnsafe(1 << 16);
  const file = fs.openSync(path, "r");
  try {
    for (let size = fs.readSync(file, block); size > 0; size = fs.readSync(file, block))
      hash.update(block.subarray(0, size));
  } finally {
    fs.closeSync(file);
  }
  return hash.digest("hex");
}

function removeOldRecords(folder: string): void {
  const oldest = epochMilliseconds() - keptMilliseconds;
  for (const name of fs.readdirSync(folder))
    if (fs.statSync(join(folder, name)).mtimeMs < oldest) fs.rmSync(join(folder, name));
}
