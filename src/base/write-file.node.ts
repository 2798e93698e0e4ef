import {
  closeSync,
  existsSync,
  fchmodSync,
  fchownSync,
  fsyncSync,
  lstatSync,
  openSync,
  readFileSync,
  realpathSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { replaceFile } from "./platform.node.ts";
import { encodeLike } from "./encode-like.ts";

/** Writes a file completely or not at all: under a temporary name, then synced and renamed. A string is written as
 *  UTF-8. The file gets the mode and owner of `like`, or keeps its own; only this user can access a "private" one. A
 *  symbolic link is replaced, so that a link in a checkout cannot redirect generated output. write-file-atomic would
 *  follow it, and takes a short write to a full disk for a success. Throws on failure; see `writeFailure`. */
export function writeAtomically(
  path: string,
  content: string | Uint8Array | Iterable<Uint8Array>,
  like?: Stats | "private",
): void {
  const old = lstatSync(path, { throwIfNoEntry: false });
  const replaced = like === "private" ? undefined : (like ?? (old?.isSymbolicLink() ? undefined : old));
  if (replaced !== undefined) requireRegular(replaced);
  const temporary = join(dirname(path), `.talus-${crypto.randomUUID()}.tmp`);
  // A replacement stays private until it has the permissions of the old file.
  const file = openSync(temporary, "wx", (like ?? replaced) === undefined ? 0o666 : 0o600);
  try {
    try {
      const chunks = typeof content === "string" || content instanceof Uint8Array ? [content] : content;
      for (const chunk of chunks) writeFileSync(file, chunk);
      if (replaced !== undefined) copyPermissions(file, replaced);
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
    replaceFile(temporary, path);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}

/** Atomically writes a new version of a user's text file, or creates it. Follows symbolic links, and preserves the
 *  encoding, the line ends and the mode. Throws on failure; see `writeFailure`. */
export function editTextFile(path: string, text: string): void {
  if (lstatSync(path, { throwIfNoEntry: false }) === undefined) return writeAtomically(path, text);
  if (!existsSync(path)) throw new Error("it is a broken symbolic link");
  const target = realpathSync.native(path);
  requireRegular(lstatSync(target));
  writeAtomically(target, encodeLike(readFileSync(target), text));
}

/** Copies a file with its mode to the first free name of `path.bak`, `path.2.bak` and so on, and returns that path. A
 *  backup with the same content is reused. Throws on failure; see `writeFailure`. */
export function backUp(path: string): string {
  const content = readFileSync(path);
  for (let count = 1; ; count++) {
    const backup = count === 1 ? `${path}.bak` : `${path}.${count}.bak`;
    const existing = lstatSync(backup, { throwIfNoEntry: false });
    if (existing === undefined) writeAtomically(backup, content, statSync(path));
    if (existing === undefined || (existing.isFile() && content.equals(readFileSync(backup)))) return backup;
  }
}

function requireRegular(status: Stats): void {
  if (!status.isFile()) throw new Error(status.isDirectory() ? "it is a directory" : "it is not a regular file");
}

function copyPermissions(file: number, { uid, gid, mode }: Stats): void {
  // Each change is tried separately, since some may be allowed and others not. -1 leaves an id unchanged.
  const changes = [() => fchownSync(file, -1, gid), () => fchownSync(file, uid, -1), () => fchmodSync(file, mode)];
  for (const change of changes)
    try {
      change();
    } catch {
      // only root may give a file away, and some file systems have no permissions
    }
}

const reasons: Readonly<Record<string, string>> = {
  ENOSPC: "the disk is full",
  EDQUOT: "the disk quota is used up",
  EACCES: "permission denied",
  EPERM: "permission denied",
  EROFS: "the file system is read-only",
  ENOTDIR: "a part of the path is not a directory",
  ENOENT: "there is no such directory",
  EINVAL: "the file system does not allow it",
  EIO: "the disk reports an error",
  EEXIST: "it is not a directory",
  EISDIR: "it is a directory",
  EFBIG: "the file is too large",
};

/** Returns why a write failed, as a phrase that follows a colon. */
export function writeFailure(error: unknown): string {
  const code = error instanceof Error && "code" in error && typeof error.code === "string" ? error.code : "";
  return reasons[code] ?? (code || (error instanceof Error ? error.message : String(error)));
}
