import { closeSync, constants, fstatSync, openSync, readSync, type Stats } from "node:fs";
import { devNull } from "node:os";
import { getSystemErrorMap } from "node:util";
import { encodingOf } from "../../base/encoding-of.ts";

/** The text of a file, or null with the reason, in words that follow a colon. Both are null where there is no such
 *  file. */
export type ReadText =
  { readonly text: string; readonly reason: null } | { readonly text: null; readonly reason: string | null };

/** The most that is read of one file. A spec is far smaller; a text twice as long is more than JavaScript can hold as
 *  one string. */
export const largestMegabytes = 256;

/** Reads a text: UTF-8, or UTF-16 where a byte-order mark says so. Only regular files are read, and no more than `most`
 *  bytes of one, so that a pipe that nobody writes to, or a device that has no end, cannot hold up a run. What is
 *  opened is what is asked about: nothing can change in between. */
export function readText(path: string, most = largestMegabytes * 2 ** 20): ReadText {
  if (path === devNull) return { text: "", reason: null }; // the usual name for "nothing"
  let file: number | null = null;
  try {
    file = openSync(path, constants.O_RDONLY | nonBlocking);
    const status = fstatSync(file);
    if (!status.isFile()) return { text: null, reason: notRegular(status) };
    const bytes = readUpTo(file, most, status.size);
    if (bytes === null)
      return {
        text: null,
        reason: `it is larger than ${Math.round(most / 2 ** 20)} MB, the maximum file size`,
      };
    // a Java class is searched for the names of overridden operators: one character for each byte
    if (path.endsWith(".class")) return { text: Buffer.from(bytes).toString("latin1"), reason: null };
    const text = new TextDecoder(encodingOf(bytes)).decode(bytes);
    return text.includes("\0") ? { text: null, reason: "it is not valid UTF-8" } : { text, reason: null };
  } catch (error) {
    return { text: null, reason: reasonOf(error) };
  } finally {
    if (file !== null) closeSync(file);
  }
}

/** Opening a pipe waits for somebody who writes to it, unless told not to. Windows has neither such pipes nor the
 *  constant. */
const nonBlocking: number = process.platform === "win32" ? 0 : constants.O_NONBLOCK;

/** All bytes of the file, or null where it has more than `most`. `expected`: its size, as far as it is known; files of
 *  the system tell 0. */
function readUpTo(file: number, most: number, expected: number): Uint8Array | null {
  if (expected > most) return null;
  let bytes = Buffer.allocUnsafe(Math.max(expected + 1, 4096));
  for (let length = 0; ; ) {
    const more = readSync(file, bytes, length, bytes.length - length, null);
    length += more;
    if (length > most) return null;
    if (more === 0) return bytes.subarray(0, length);
    if (length === bytes.length) bytes = Buffer.concat([bytes], bytes.length * 2);
  }
}

function notRegular(status: Stats): string {
  if (status.isDirectory()) return "it is a directory";
  const kind = status.isFIFO() ? "a pipe" : status.isSocket() ? "a socket" : "a device";
  return `it is ${kind}, not a regular file; write the text to a file first`;
}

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

/** In our words where people meet the error often, else in those of the operating system. */
function reasonOf(error: unknown): string | null {
  const code = error instanceof Error && "code" in error && typeof error.code === "string" ? error.code : "";
  if (code === "ENOENT" || code === "ENOTDIR") return null;
  const number = error instanceof Error && "errno" in error && typeof error.errno === "number" ? error.errno : 0;
  const told = getSystemErrorMap().get(number)?.[1];
  return reasons[code] ?? (told === undefined ? String(error) : `${told} (${code})`);
}
