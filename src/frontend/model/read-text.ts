import { closeSync, constants, fstatSync, openSync, readSync, type Stats } from "node:fs";
import { devNull } from "node:os";
import { getSystemErrorMap } from "node:util";
import { encodingOf } from "../../base/encoding-of.ts";

/**
 * The text of a file, or the reason why it cannot be read, as a phrase that follows a colon. Both are null if the file
 * does not exist.
 */
export type ReadText =
  { readonly text: string; readonly reason: null } | { readonly text: null; readonly reason: string | null };

/** The maximum file size. A spec is far smaller, and twice this size would exceed JavaScript's longest string. */
export const largestMegabytes = 256;

/**
 * Reads a text file as UTF-8, or as UTF-16 if it has that byte-order mark. Only regular files of up to `maxBytes` are
 * read, so that an idle pipe or an endless device cannot block a run. The checks use the open descriptor, so the file
 * cannot be swapped in between.
 */
export function readText(path: string, maxBytes = largestMegabytes * 2 ** 20): ReadText {
  if (path === devNull) return { text: "", reason: null }; // the usual way to name an empty file
  let file: number | null = null;
  try {
    file = openSync(path, constants.O_RDONLY | nonBlocking);
    const status = fstatSync(file);
    if (!status.isFile()) return { text: null, reason: notRegular(status) };
    const bytes = readUpTo(file, maxBytes, status.size);
    if (bytes === null)
      return {
        text: null,
        reason: `it is larger than ${Math.round(maxBytes / 2 ** 20)} MB, the maximum file size`,
      };
    // a Java class is searched for the names of overridden operators: one character per byte
    if (path.endsWith(".class")) return { text: Buffer.from(bytes).toString("latin1"), reason: null };
    const text = new TextDecoder(encodingOf(bytes)).decode(bytes);
    return text.includes("\0") ? { text: null, reason: "it is not valid UTF-8" } : { text, reason: null };
  } catch (error) {
    return { text: null, reason: reasonOf(error) };
  } finally {
    if (file !== null) closeSync(file);
  }
}

/** Without this flag, opening a pipe blocks until it has a writer. Windows has neither such pipes nor the flag. */
const nonBlocking: number = process.platform === "win32" ? 0 : constants.O_NONBLOCK;

/**
 * Returns all bytes of the file, or null if it has more than `maxBytes`. `expected` is its reported size, which is 0
 * for files such as those in /proc.
 */
function readUpTo(file: number, maxBytes: number, expected: number): Uint8Array | null {
  if (expected > maxBytes) return null;
  let bytes = Buffer.allocUnsafe(Math.max(expected + 1, 4096));
  for (let length = 0; ;) {
    const bytesRead = readSync(file, bytes, length, bytes.length - length, null);
    length += bytesRead;
    if (length > maxBytes) return null;
    if (bytesRead === 0) return bytes.subarray(0, length);
    if (length === bytes.length) bytes = Buffer.concat([bytes], bytes.length * 2);
  }
}

function notRegular(status: Stats): string {
  if (status.isDirectory()) return "it is a directory";
  const kind = status.isFIFO() ? "a pipe" : status.isSocket() ? "a socket" : "a device";
  return `it is ${kind}, not a regular file; write the text to a file first`;
}

/** Our wording for common error codes. */
const reasons: Readonly<Record<string, string>> = {
  EISDIR: "it is a directory",
  EACCES: "permission denied",
  EPERM: "permission denied",
  ENAMETOOLONG: "its name is too long",
  ELOOP: "too many levels of symbolic links",
  ENXIO: "it is a socket or a device, not a regular file; write the text to a file first",
  ERR_STRING_TOO_LONG: "it is too large",
  ERR_INVALID_ARG_VALUE: "invalid file name",
};

/** Describes a read error: common ones in our own words, others in the system's. Null if the file does not exist. */
function reasonOf(error: unknown): string | null {
  const code = error instanceof Error && "code" in error && typeof error.code === "string" ? error.code : "";
  if (code === "ENOENT" || code === "ENOTDIR") return null;
  const number = error instanceof Error && "errno" in error && typeof error.errno === "number" ? error.errno : 0;
  const systemMessage = getSystemErrorMap().get(number)?.[1];
  return reasons[code] ?? (systemMessage === undefined ? String(error) : `${systemMessage} (${code})`);
}
