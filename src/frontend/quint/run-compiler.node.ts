import { spawn } from "node:child_process";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { type Leftover, noteLeftover } from "../../base/leftover.ts";
import { commandLine, treeOptions } from "../../base/platform.node.ts";
import { noSpan } from "../../base/span.ts";
import { quintDiagnostic, Rejection } from "./catalogue.ts";

/** The texts that Quint writes. Its compiled form has no locations, so its parser is asked for them. */
export interface CompilerOutput {
  readonly compiled: string;
  readonly parsed: string;
  readonly sourceMap: string;
}

/** Runs the `quint` of the PATH on a file. Rejects with E790 if it cannot run, and with E290 if it reports errors. */
export async function runCompiler(path: string, flags: readonly string[]): Promise<CompilerOutput> {
  const folder = mkdtempSync(join(tmpdir(), "talus-quint-"));
  const compiled = join(folder, "compiled");
  const parsed = join(folder, "parsed");
  const sourceMap = join(folder, "map");
  const unused = join(folder, "unused");
  // a leftover is registered so that it is also cleaned up if the run is cut short
  const leftover: Leftover = { kind: "directory", path: folder };
  noteLeftover(leftover, true);
  try {
    // wait for both, even if one fails, before the folder is removed
    const results = await Promise.allSettled([
      run(["compile", resolve(path), "--target=json", ...flags], compiled),
      run(["parse", resolve(path), `--out=${parsed}`, `--source-map=${sourceMap}`], unused),
    ]);
    for (const result of results) if (result.status === "rejected") throw result.reason;
    const read = (file: string): string => readFileSync(file, "utf8");
    return { compiled: read(compiled), parsed: read(parsed), sourceMap: read(sourceMap) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
    noteLeftover(leftover, false);
  }
}

/** Runs `quint` with these arguments. Standard output goes to a file, because Quint exits without draining a pipe. */
function run(words: readonly string[], output: string): Promise<void> {
  const { program, args, shell } = commandLine("quint", words);
  const file = openSync(output, "w");
  const child = spawn(program, args, { shell, stdio: ["ignore", file, "pipe"], ...treeOptions() });
  const leftover: Leftover | null = child.pid === undefined ? null : { kind: "processes", group: child.pid };
  if (leftover !== null) noteLeftover(leftover, true);
  closeSync(file);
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
      if (code === 0) succeed();
      else if (code === null) cannotRun(`it was ended by ${killedBy}`);
      // a shell reports a missing program as an ordinary failure
      else if (shell && !/error/i.test(errors)) cannotRun(errors.trim());
      else fail(new Rejection(quintDiagnostic("E290", { output: errors.trim() || `exit code ${code}` }, noSpan)));
    });
  });
}
