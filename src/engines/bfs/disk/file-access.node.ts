// Synchronous file access for the search's storage. Errors of the operating system become a `DiskFailure`, which ends
// the search as `unknown`.
import fs from "node:fs";
import type { Hash } from "node:crypto";
import { interrupts } from "../../../runtime/index.ts";
import { DiskFailure, type OpenFile } from "./disk.ts";

/** Returns the code of an error of the operating system, such as ENOSPC; null for any other error. */
export function systemCode(error: unknown): string | null {
  return error instanceof Error && "syscall" in error && "code" in error ? String(error.code) : null;
}

/** Returns an error like one of the operating system; see NOTE(interruptions). */
export const injectedError = (code: string): Error =>
  Object.assign(new Error(`${code}: injected`), { code, syscall: "none" });

/** Runs `access`, and turns an error of the operating system into a `DiskFailure`. */
export function withDiskErrors<T>(path: string, access: () => T): T {
  try {
    if (interrupts("file")) throw injectedError("EIO");
    return access();
  } catch (error) {
    const code = systemCode(error);
    if (code === null || !(error instanceof Error)) throw error;
    const isFull = code === "ENOSPC" || code === "EDQUOT";
    throw new DiskFailure(
      isFull ? `the disk of ${path} is full` : `cannot use ${path}: ${error.message.split(",")[0]}`,
    );
  }
}

/** Opens a file for the duration of `use`. New files are private, since states may hold secrets. */
export function withFile(path: string, flags: string, use: (descriptor: number) => void): void {
  const descriptor = fs.openSync(path, flags, 0o600);
  try {
    use(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}

/** Opens a file for random access. Reading beyond its end is a `DiskFailure`. */
export function openFile(path: string, flags: "r" | "r+" = "r"): OpenFile {
  const descriptor = withDiskErrors(path, () => fs.openSync(path, flags));
  return {
    read(into, bytes, position) {
      for (let done = 0; done < bytes;) {
        const count = withDiskErrors(path, () => fs.readSync(descriptor, into, done, bytes - done, position + done));
        if (count === 0) throw new DiskFailure(`${path} is damaged`);
        done += count;
      }
    },
    write(words, position) {
      for (let done = 0; done < words.byteLength;)
        done += withDiskErrors(path, () =>
          fs.writeSync(descriptor, words, done, words.byteLength - done, position + done),
        );
    },
    close: () => fs.closeSync(descriptor),
  };
}

/** Writes an existing file from its start, and returns the digest of these parts. */
export function fillFile(path: string, parts: Iterable<Uint8Array>): string {
  const hash = newHash();
  withDiskErrors(path, () =>
    withFile(path, "r+", (descriptor) => {
      for (const part of parts) {
        for (let done = 0; done < part.length;) done += fs.writeSync(descriptor, part, done);
        hash.update(part);
      }
    }),
  );
  return hash.digest("hex");
}

/** Loads node:crypto on first use: most searches never write a file. */
export const newHash = (): Hash => process.getBuiltinModule("node:crypto").createHash("sha256");

/** Returns the SHA-256 digest, in hexadecimal. */
export const digestOf = (data: string | Uint8Array): string => newHash().update(data).digest("hex");
