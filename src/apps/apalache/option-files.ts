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
  const group = (json: unknown = {}): Readonly<Record<string, unknown>> => {
    if (typeof json !== "object" || Array.isArray(json))
      throw new UsageError(`${path}: expected an object, found ${JSON.stringify(json)}`);
    return { ...json };
  };
  const { checker, typechecker, server, source, ...common } = group(parseJson(path));
  const { tuning, ...options } = { ...common, ...group(checker) };
  const texts = (values: object): ReadonlyMap<string, string> =>
    new Map(Object.entries(values).flatMap(([name, value]) => (`${value ?? ""}` === "" ? [] : [[name, `${value}`]])));
  return { path, options: texts(options), tuning: texts(group(tuning)) };
}

/** Reads the `key = value` lines of a Java properties file. Throws `UsageError`. */
export function readTuningFile(path: string | undefined): readonly (readonly [string, string])[] {
  return (path === undefined ? [] : textOf(path).split(/\r\n?|\n/)).flatMap((line, i) => {
    if (/^\s*([#!]|$)/.test(line)) return [];
    const [, key, value] = /^\s*([\w.]+)\s*[=:](.*)$/.exec(line) ?? [];
    if (key === undefined) throw new UsageError(`${path}, line ${i + 1}: expected key=value, found '${line}'`);
    return [[key, value.trim().replaceAll("\\\\", "\\")]];
  });
}

function parseJson(path: string): unknown {
  try {
    return JSON.parse(textOf(path));
  } catch (error) {
    throw error instanceof SyntaxError ? new UsageError(`${path} is not JSON: ${error.message}`) : error;
  }
}

function textOf(path: string): string {
  const { text, reason } = readText(path);
  if (text === null) throw new UsageError(`cannot read ${path}: ${reason ?? "there is no such file"}`);
  return text.replace(/^\uFEFF/, "");
}
