// logs: Talus and TLC on public trace specs. Input: a folder with a checkout of specula-org/specula-case-studies, and
// the class path of TLC. Output: a Markdown row per log (exit codes, distinct states, processor seconds), then the
// number of matching exit codes and the median ratio of processor time. With --memory, measures the memory of `talus
// trace` instead.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { type PublicLog, publicLogs } from "./logs.ts";
import { measureMemory } from "./memory.ts";
import { runProcessSync } from "../../run-process.ts";
import { tlcCommand, tlcOption } from "../../tlc-jar.ts";

interface Run {
  readonly code: number | null; // null if the time limit was reached
  readonly states: string;
  readonly seconds: number;
}

/** The command line. Returns the exit code: 64 for wrong usage. */
export function main(args: readonly string[], root: string): number {
  const text = { type: "string" } as const;
  const { values } = parseArgs({
    args: [...args],
    options: { checkouts: text, tlc: tlcOption, library: text, only: text, seconds: text, memory: text },
  });
  if (Number(values.memory) > 0) return measureMemory(root, Number(values.memory), new RegExp(values.only ?? ""));
  if (values.checkouts === undefined || values.tlc === undefined) {
    console.log(
      "usage: node bench/run.js logs --checkouts DIR --tlc CLASSPATH [--library DIR] [--only REGEX] [--seconds S (60)]\n       node bench/run.js logs --memory LINES [--only REGEX]",
    );
    return 64;
  }
  const checkout = join(resolve(values.checkouts), "specula-org+specula-case-studies");
  const seconds = Number(values.seconds ?? "60");
  const library = values.library === undefined ? [] : [`-DTLA-Library=${resolve(values.library)}`];
  const tlc = tlcCommand(values.tlc, "one worker", ["-Xmx2g", ...library]);
  console.log("| log | TLC | Talus | states | | seconds | |\n|---|--:|--:|--:|--:|--:|--:|");
  const ratios: number[] = [];
  let [agreed, ended] = [0, 0];
  for (const publicLog of publicLogs(checkout).filter(({ log }) => new RegExp(values.only ?? "").test(log))) {
    const metadata = mkdtempSync(join(tmpdir(), "talus-logs-"));
    const options = [
      "-workers",
      "1",
      "-noGenerateSpecTE",
      "-metadir",
      metadata,
      "-config",
      publicLog.config,
      publicLog.spec,
    ];
    const theirs = run([...tlc, ...options], checkout, publicLog, seconds);
    rmSync(metadata, { recursive: true });
    const talus = [
      process.execPath,
      join(root, "bin/talus.js"),
      "explore",
      publicLog.spec,
      "--config",
      publicLog.config,
      "-q",
    ];
    const ours = run(talus, checkout, publicLog, seconds);
    const both = [theirs, ours];
    const cells = [
      ...both.map((r) => r.code ?? "-"),
      ...both.map((r) => r.states),
      ...both.map((r) => r.seconds.toFixed(1)),
    ];
    console.log(`| ${[publicLog.log, ...cells].join(" | ")} |`);
    if (theirs.code === null) continue;
    ended++;
    if (theirs.code === ours.code) agreed++;
    ratios.push(ours.seconds / theirs.seconds);
  }
  const median = ratios.sort((a, b) => a - b)[Math.floor(ratios.length / 2)];
  console.log(
    `\nTLC has ended for ${ended} logs; Talus has its exit code for ${agreed}, with ${median?.toFixed(2) ?? "-"} of its processor time in the median.`,
  );
  return 0;
}

/** Runs a checker on the trace spec of a log, for at most `seconds` of processor time. */
function run(command: readonly string[], checkout: string, { log, directory }: PublicLog, seconds: number): Run {
  // `times` prints the shell's own processor time, then that of its children
  const script = `ulimit -t ${seconds}; "$0" "$@"; code=$?; times; exit $code`;
  const { exit: status, stdout } = runProcessSync(["bash", "-c", script, ...command], {
    cwd: join(checkout, directory),
    env: { ...process.env, JSON: join(checkout, log) },
  });
  const times = stdout.trimEnd().split("\n").at(-1) ?? "";
  const spent = [...times.matchAll(/(\d+)m([\d.]+)s/g)].reduce((sum, [, m, s]) => sum + 60 * Number(m) + Number(s), 0);
  const states = [...stdout.matchAll(/(\d+) distinct states found/g)].at(-1)?.[1] ?? "-";
  return {
    code: status !== null && status > 128 && status !== 150 && status !== 151 ? null : status,
    states,
    seconds: spent,
  };
}
