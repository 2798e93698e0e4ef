import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

/** Returns the result that a file keeps, or null. */
export const readKept = <T>(file: string): T | null =>
  existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : null;

/** Writes a result to a file, and returns it. */
export function keep<T>(file: string, result: T): T {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify(result));
  return result;
}
