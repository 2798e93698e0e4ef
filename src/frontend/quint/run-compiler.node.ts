import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { type Leftover, noteLeftover } from "../../base/leftover.ts";
import { commandLine, thisSystem, treeOptions } from "../../base/platform.node.ts";
import { noSpan } from "../../base/span.ts";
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
  const folder = mkdtempSync(join(tmpdir(), "talus-quint-"));
  const startedAt = statSync(folder).ctimeMs;
  const [compiled, sourceMap, hook] = ["compiled", "map", "hook.cjs"].map((name) => join(folder, name));
  // a leftover is registered so that it is also cleaned up if the run is cut short
  const leftover: Leftover = { kind: "directory", path: folder };
  noteLeftover(leftover, true);
  try {
    writeFileSync(hook, compilerHook);
    const options = `${thisSystem.environment.NODE_OPTIONS ?? ""} --require ${JSON.stringify(hook)}`;
    await run([...words, `--out=${compiled}`], compiled, { ...thisSystem.environment, NODE_OPTIONS: options });
    if (!existsSync(sourceMap)) await run(["parse", resolve(path), `--source-map=${sourceMap}`]);
    const output = { compiled: trimmed(compiled), sourceMap: JSON.parse(readFileSync(sourceMap, "utf8")) };
    entry?.write(output, startedAt);
    return output;
  } finally {
    rmSync(folder, { recursive: true, force: true });
    noteLeftover(leftover, false);
  }
}

/** Reads the compiler's output without the parts that the translation does not use. */
function trimmed(path: string): string {
  // long integers stay text, behind a mark that no Quint string can hold
  const json = parseJson(readFileSync(path, "utf8"), (digits) => `"${digits}`);
  if (!isJsonObject(json) || !isJsonObject(json.table)) return "null";
  const { modules, types } = json;
  const entries = Object.entries(json.table).map(([key, item]) => [
    key,
    isJsonObject(item) ? { id: item.id, type: item.type } : item,
  ]);
  const text = JSON.stringify({ modules, types, table: Object.fromEntries(entries) });
  return text.replaceAll(/"value":"\\"(-?\d+)"/g, '"value":$1');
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
  const { program, args, shell } = commandLine("quint", words);
  const child = spawn(program, args, { shell, env, stdio: ["ignore", "ignore", "pipe"], ...treeOptions() });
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
      // a shell reports a missing program as an ordinary failure
      else if (shell && !/error|QNT/i.test(errors) && !existsSync(out ?? "")) cannotRun(errors.trim());
      else fail(new Rejection(quintDiagnostic("E290", { output: errors.trim() || `exit code ${code}` }, noSpan)));
    });
  });
}
