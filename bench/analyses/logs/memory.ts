import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { runProcessSync } from "../../run-process.ts";

/** The counter makes every state a new one. */
const specWith = (definition: string): string => `---- MODULE Door ----
EXTENDS Naturals
VARIABLES inside, visits
Init == inside = {} /\\ visits = 0
Enter(p) == inside = {} /\\ inside' = {p} /\\ visits' = visits + 1
Leave(p) == p \\in inside /\\ inside' = {} /\\ UNCHANGED visits
Next == \\E p \\in {"a", "b"} : Enter(p) \\/ Leave(p)
${definition}
====`;

interface Row {
  readonly name: string;
  /** The contents of the logs, by path. */
  readonly logs: (lines: readonly string[]) => Readonly<Record<string, string | Uint8Array>>;
  readonly definition?: string;
  readonly exitCode?: number;
}

const single: Row["logs"] = (lines) => ({ log: lines.join("\n") });
const byProcess: Row["logs"] = (lines) =>
  Object.fromEntries(["a", "b"].map((name) => [name, lines.filter((line) => line.includes(`"${name}"`)).join("\n")]));

const rows: readonly Row[] = [
  { name: "one log", logs: single },
  { name: "a gzipped array on standard input", logs: (lines) => ({ "-": gzipSync(`[${lines}]`) }) },
  { name: "FromLog", logs: single, definition: "FromLog(e) == [action |-> e.action, process |-> e.process]" },
  { name: "two logs with ties", logs: byProcess },
  { name: "two logs, last line rejected", logs: (lines) => byProcess([...lines, ...lines.slice(-1)]), exitCode: 21 },
];

/** Prints the peak memory of `talus trace` for `count` lines and ten times as many. */
export function measureMemory(root: string, count: number, only: RegExp): number {
  const sizes = [count, 10 * count];
  console.log(`| input | ${sizes.map((size) => `MB, ${size.toLocaleString("en")} lines`).join(" | ")} | ratio |`);
  console.log("|---|--:|--:|--:|");
  for (const row of rows.filter(({ name }) => only.test(name))) {
    const [small, large] = sizes.map((size) => peakMegabytes(root, row, size));
    console.log(`| ${row.name} | ${small} | ${large} | ${(large / small).toFixed(2)} |`);
  }
  return 0;
}

function peakMegabytes(root: string, { name, logs, definition = "", exitCode = 0 }: Row, count: number): number {
  const files = logs(Array.from({ length: count }, (_, i) => lineAt(i)));
  const cwd = mkdtempSync(join(tmpdir(), "talus-logs-"));
  try {
    writeFileSync(join(cwd, "Door.tla"), specWith(definition));
    for (const [path, content] of Object.entries(files)) if (path !== "-") writeFileSync(join(cwd, path), content);
    const args = [join(root, "bin/talus.js"), "trace", "Door.tla", ...Object.keys(files), "--json"];
    const { exit, stdout } = runProcessSync([process.execPath, ...args], { cwd, input: files["-"] });
    const { lines, stats } = JSON.parse(stdout);
    if (exit !== exitCode || lines !== count) throw new Error(`${name}: exit code ${exit} after ${lines} lines`);
    return stats.peakMegabytes;
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** Two processes take turns; three lines share each millisecond. */
function lineAt(i: number): string {
  const time = new Date(Date.UTC(2026, 2, 1) + Math.floor(i / 3)).toISOString();
  const step = { action: i % 2 === 0 ? "Enter" : "Leave", process: i % 4 < 2 ? "a" : "b", visits: (i >> 1) + 1 };
  return JSON.stringify({ level: "info", time, ...step, msg: `request ${i}` });
}
