// manual: runs the benchmarks of docs/benchmarks.md in turn, and lists those that it skips. Output: Markdown.
import { existsSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { runProcess } from "../run-process.ts";
import { tlcOption } from "../tlc-jar.ts";
import { partsOf } from "./parts.ts";
import { type PlannedRun, planParts, type Resources } from "./plan-parts.ts";

const usage = `usage: npm run bench -- manual [--checkouts DIR]... [--tlc CLASSPATH] [--apalache FILE]
         [--build OTHER/bin/talus.js] [--minutes N (60)] [--only REGEX] [--dry-run]`;

/** The command line. Returns the exit code: 0, or 1 if a part failed or none could run; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: { ...text, multiple: true }, tlc: tlcOption, apalache: text, minutes: text } as const;
  const { values } = parseArgs({
    args: [...args],
    options: { ...options, build: text, only: text, "dry-run": { type: "boolean" } },
  });
  const { checkouts = [], tlc, apalache, build, only = "" } = values;
  const resources = { checkouts, tlc, apalache, build, minutes: Number(values.minutes ?? 60) };
  const parts = partsOf(root).filter(({ name }) => new RegExp(only).test(name));
  const classPath = tlc?.split(delimiter).map((path) => resolve(path.replace(/\*$/, ""))) ?? [];
  const missing = [...checkouts, ...classPath, apalache, build].find((path) => path !== undefined && !existsSync(path));
  if (missing !== undefined || !(resources.minutes > 0) || parts.length === 0) {
    console.error(missing === undefined ? usage : `${missing} does not exist`);
    return 64;
  }
  const { runs, skipped } = planParts(parts, resources);
  if (existsSync(join(root, "bench/results")))
    console.log("Some parts reuse the runs in bench/results. Delete that folder to measure them again.");
  printList(
    "Plan",
    runs.map(({ name, minutes }) => `${name}: about ${minutes} min`),
  );
  const failed: string[] = [];
  if (values["dry-run"] !== true)
    for (const run of runs) if (!(await measure(run, resources, root))) failed.push(run.name);
  printList("Skipped", skipped);
  printList("Failed", failed);
  return failed.length === 0 && runs.length > 0 ? 0 : 1;
}

function printList(title: string, items: readonly string[]): void {
  if (items.length > 0) console.log(`\n## ${title}\n\n${items.map((item) => `- ${item}`).join("\n")}`);
}

/** Runs one part on a folder of links to its checkouts, and prints its output. Returns whether it succeeded. */
async function measure(
  run: PlannedRun,
  { tlc = "", apalache = "", build = "" }: Resources,
  root: string,
): Promise<boolean> {
  const folder = mkdtempSync(join(tmpdir(), "talus-bench-"));
  try {
    for (const [name, path] of run.checkouts) symlinkSync(path, join(folder, name), "junction");
    const inputs: Readonly<Record<string, string>> = {
      $DIR: folder,
      $APALACHE: resolve(apalache),
      $BUILD: resolve(build),
      $TLC: tlc,
    };
    const args = run.line.split(" ").map((word) => word.replace(/^\$[A-Z_]+/, (name) => inputs[name]));
    console.log(`\n## ${run.name}\n\n    npm run bench -- ${run.line}\n`);
    const { exit, stdout, stderr, seconds } = await runProcess([process.execPath, join(root, "bench/run.js"), ...args]);
    console.log(`${stdout}${stderr}\nExit code ${exit} after ${(seconds / 60).toFixed(1)} min.`);
    return exit === 0;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
