import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";

/** Returns the JSON that an earlier run has written; null if there is no such file. */
export const stored = <T>(path: string): T | null => (existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : null);

export const hashOf = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 12);
