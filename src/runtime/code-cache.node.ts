// V8's code cache for a bundle: the bytecode of the functions that earlier runs have called. Loading it takes a quarter
// of the time of compiling them. V8 runs it unverified, so it is used only if it is intact and private.
// `module.enableCompileCache` stores a file before it runs, and so lacks the functions that V8 compiles on their first
// call. With it, a small check takes over a third longer.
import { closeSync, fstatSync, openSync, readFileSync, type Stats, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { cachedDataVersionTag } from "node:v8";
import { Script } from "node:vm";
import { crc32 } from "node:zlib";
import { cacheFolder, storeInCache } from "../base/user-cache.node.ts";
import { epochMilliseconds } from "./clock.ts";

/** A compiled bundle. */
export interface CachedScript {
  readonly script: Script;
  /** Stores the code that is compiled by now, if the cache is due for renewal. Never throws. */
  readonly save: () => void;
}

/** A file of the cache: a checksum and a generation of four bytes each, and then V8's data. */
interface Entry {
  readonly data: Buffer;
  /**
   * How often the file was renewed. Each run may call functions that no earlier one did, so a file is renewed once it is
   * 2^generation seconds old: often at first, and then hardly ever.
   */
  readonly generation: number;
  readonly ageSeconds: number;
}

/**
 * Compiles the file `path`, with the code that is cached under `key`, which must contain the file's hash. A cache that
 * is missing, stale, damaged, unwritable or writable by others changes only the time.
 */
export function compileCached(path: string, key: string): CachedScript {
  const source = readFileSync(path);
  const file = cacheFile(key);
  // The checksum covers the source too: V8 compares only its length, and someone may have edited the bundle.
  const sourceSum = crc32(source);
  const stored = file === null ? null : readEntry(file, sourceSum);
  const script = new Script(source.toString(), { filename: path, cachedData: stored?.data });
  const entry = script.cachedDataRejected === false ? stored : null;
  let isDue = entry === null || Math.abs(entry.ageSeconds) > 2 ** entry.generation;
  const save = (): void => {
    if (!isDue || file === null) return;
    isDue = false;
    try {
      if (!isPrivateOrMissing(dirname(file))) return;
      const data = script.createCachedData();
      // in a long run, V8 discards the code of the start
      const larger = entry !== null && entry.data.length > data.length ? entry.data : data;
      storeInCache(file, fileContent(larger, (entry?.generation ?? 0) + 1, sourceSum));
    } catch {
      // the next run compiles again
    }
  };
  return { script, save };
}

/** The tag stands for V8's version, its flags and the processor's features. */
function cacheFile(key: string): string | null {
  try {
    return join(cacheFolder("code"), `${key}-${process.version}-${process.arch}-${cachedDataVersionTag()}`);
  } catch {
    return null;
  }
}

function readEntry(file: string, sourceSum: number): Entry | null {
  let descriptor: number | undefined;
  try {
    if (!isPrivate(statSync(dirname(file)))) return null;
    descriptor = openSync(file, "r");
    // the folder may have been replaced meanwhile, so the open file is tested too
    const stats = fstatSync(descriptor);
    if (!isPrivate(stats)) return null;
    const bytes = readFileSync(descriptor);
    if (bytes.readUInt32LE(0) !== crc32(bytes.subarray(4), sourceSum)) return null;
    const ageSeconds = (epochMilliseconds() - stats.mtimeMs) / 1000;
    return { data: bytes.subarray(8), generation: bytes.readUInt32LE(4), ageSeconds };
  } catch {
    return null;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

function fileContent(data: Buffer, generation: number, sourceSum: number): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(8), data]);
  bytes.writeUInt32LE(generation, 4);
  bytes.writeUInt32LE(crc32(bytes.subarray(4), sourceSum), 0);
  return bytes;
}

/** Whether only this user can write it. Windows has no such modes; the cache is in the user's own profile there. */
function isPrivate({ uid, mode }: Stats): boolean {
  return process.geteuid === undefined || (uid === process.geteuid() && (mode & 0o022) === 0);
}

function isPrivateOrMissing(folder: string): boolean {
  const stats = statSync(folder, { throwIfNoEntry: false });
  return stats === undefined || isPrivate(stats);
}
