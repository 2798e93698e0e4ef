import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { spawn } from "cross-spawn";
import { type Leftover, noteLeftover } from "../../base/leftover.ts";
import { thisSystem, treeOptions } from "../../base/platform.node.ts";
import { noSpan } from "../../base/span.ts";
import { temporaryFolder } from "../../base/temporary-folder.node.ts";
import { parseJson } from "../../core/outside/parse-json.ts";
import { isJsonObject } from "../../core/trace/from-tlc-json.ts";
import { quintDiagnostic, Rejection } from "./catalogue.ts";
import { cacheEntry, type CompilerOutput } from "./compiler-cache.node.ts";
import { compilerHook } from "./compiler-hook.ts";

/** Returns the type-checked, unflattened modules of a file: from the cache, or else from this command of the `quint` on
 *  the PATH, after a call of `onStart`. Rejects with E790 if Quint cannot run, and with E290 if it reports errors. */
export async function runCompiler(
  path: string,
  [command, ...flags]: readonly string[],
  onStart: () => void,
): Promise<CompilerOutput> {
  const words = [command, resolve(path), ...flags];
  const entry = cacheEntry(words);
  const cached = entry?.read() ?? null;
  if (cached !== null) return cached;
  onStart();
  using folder = temporaryFolder("quint");
  const startedAt = statSync(folder.path).ctimeMs;
  const [compiled, sourceMap, hook] = ["compiled", "map", "hook.cjs"].map((name) => join(folder.path, name));
  writeFileSync(hook, compilerHook);
  const options = `${thisSystem.environment.NODE_OPTIONS ?? ""} --require ${JSON.stringify(hook)}`;
  await run([...words, `--out=${compiled}`], compiled, { ...thisSystem.environment, NODE_OPTIONS: options });
  if (!existsSync(sourceMap)) await run(["parse", resolve(path), `--source-map=${sourceMap}`]);
  const output = { compiled: trimmed(compiled), sourceMap: JSON.parse(readFileSync(sourceMap, "utf8")) };
  entry?.write(output, startedAt);
  return output;
}

/** Reads the compiler's output without the parts that the translation does not use. */
function trimmed(path: string): string {
  const json = parseJson(readFileSync(path, "utf8"), JSON.rawJSON);
  if (!isJsonObject(json) || !isJsonObject(json.table)) return "null";
  const { modules, types } = json;
  const entries = Object.entries(json.table).map(([key, item]) => [
    key,
    isJsonObject(item) ? { id: item.id, type: item.type } : item,
  ]);
  return JSON.stringify({ modules, types, table: Object.fromEntries(entries) });
}

/** The part of the compiler's output that describes a failure. Lines and columns count from 0. */
interface Failure {
  readonly message?: string;
  readonly errors?: readonly {
    readonly explanation: string;
    readonly locs: readonly { readonly source: string; readonly start: { line: number; col: number } }[];
  }[];
}

/** Returns the errors that Quint has written to the file of `--out`; "" if there are none. */
function errorsIn(path: string | undefined): string {
  if (path === undefined || !existsSync(path)) return "";
  const { message = "", errors = [] }: Failure = JSON.parse(readFileSync(path, "utf8"));
  const texts = errors.map(({ explanation, locs }) => {
    const places = locs.map(({ source, start }) => `\n  at ${source}:${start.line + 1}:${start.col + 1}`);
    return explanation.trim() + places.join("");
  });
  return [...new Set(texts)].join("\n") || message;
}

/** Runs `quint` with these arguments. `out` is the file of its `--out`, which then has its errors. */
function run(words: readonly string[], out?: string, env?: NodeJS.ProcessEnv): Promise<void> {
  const child = spawn("quint", words, { env, stdio: ["ignore", "ignore", "pipe"], ...treeOptions() });
  const leftover: Leftover | null = child.pid === undefined ? null : { kind: "processes", group: child.pid };
  if (leftover !== null) noteLeftover(leftover, true);
  let errors = "";
  child.stderr?.setEncoding("utf8").on("data", (text) => {
    errors += text;
  });
  return new Promise((succeed, fail) => {
    const cannotRun = (reason: string): void => fail(new Rejection(quintDiagnostic("E790", { reason }, noSpan)));
    child.on("error", (error) =>
      cannotRun("code" in error && error.code === "ENOENT" ? "`quint` is not on the PATH" : error.message),
    );
    child.on("close", (code, killedBy) => {
      if (leftover !== null) noteLeftover(leftover, false);
      if (code === 1) errors ||= errorsIn(out);
      if (code === 0) succeed();
      else if (code === null) cannotRun(`it was ended by ${killedBy}`);
      else fail(new Rejection(quintDiagnostic("E290", { output: errors.trim() || `exit code ${code}` }, noSpan)));
    });
  });
}
