import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { readText } from "../../frontend/model/read-text.ts";
import { UsageError } from "../cli/usage-error.ts";

/** The contents of Apalache's JSON options file, with each value as a command-line string. */
export interface StoredOptions {
  readonly path: string | undefined;
  readonly options: ReadonlyMap<string, string>;
  readonly tuning: ReadonlyMap<string, string>;
}

/** Reads the named file, else the project's, else the user's. Throws `UsageError`. */
export function readOptionsFile(named: string | undefined): StoredOptions {
  const path = named ?? [".apalache.json", join(homedir(), ".tlaplus", "apalache.json")].find(existsSync);
  if (path === undefined) return { path, options: new Map(), tuning: new Map() };
  const asObject = (json: unknown = {}): Readonly<Record<string, unknown>> => {
    if (typeof json !== "object" || Array.isArray(json))
      throw new UsageError(`${path}: expected an object, found ${JSON.stringify(json)}`);
    return { ...json };
  };
  // The options are at the top level and in the section `checker`. The other three sections are ignored.
  const { checker, typechecker, server, source, ...common } = asObject(parseJson(path));
  const { tuning, ...options } = { ...common, ...asObject(checker) };
  return { path, options: asStrings(options), tuning: asStrings(asObject(tuning)) };
}

/** Converts the values to strings, and drops those that are null or empty. A list becomes comma-separated. */
function asStrings(values: object): ReadonlyMap<string, string> {
  const strings = new Map<string, string>();
  for (const [name, value] of Object.entries(values)) {
    const text = `${value ?? ""}`;
    if (text !== "") strings.set(name, text);
  }
  return strings;
}

/** Reads the `key = value` lines of a Java properties file. Throws `UsageError`. */
export function readTuningFile(path: string | undefined): readonly (readonly [string, string])[] {
  if (path === undefined) return [];
  const lines = textOf(path).split(/\r\n?|\n/);
  return lines.flatMap((line, i) => {
    const isCommentOrBlank = /^\s*([#!]|$)/.test(line);
    if (isCommentOrBlank) return [];
    const [, key, value] = /^\s*([\w.]+)\s*[=:](.*)$/.exec(line) ?? [];
    if (key === undefined) throw new UsageError(`${path}, line ${i + 1}: expected key=value, found '${line}'`);
    return [[key, value.trim().replaceAll("\\\\", "\\")]];
  });
}

/** Reads a JSON file. Throws `UsageError`. */
export function parseJson(path: string): unknown {
  try {
    return JSON.parse(textOf(path));
  } catch (error) {
    throw error instanceof SyntaxError ? new UsageError(`${path} is not JSON: ${error.message}`) : error;
  }
}

/** Reads a file without its byte order mark. */
function textOf(path: string): string {
  const { text, reason } = readText(path);
  if (text === null) throw new UsageError(`cannot read ${path}: ${reason ?? "there is no such file"}`);
  return text.replace(/^\uFEFF/, "");
}
