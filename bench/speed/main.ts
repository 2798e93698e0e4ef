// speed: wall time and peak memory beside a peer, one run each, in turn. Output: Markdown.
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import type { Run } from "../case.ts";
import { runCommand } from "../run-case.ts";
import { type Pair, type Suite, suites } from "./suites.ts";

const usage = [
  "usage: npm run bench -- speed SUITE --checkouts DIR --peer PROGRAM [--only REGEX]",
  ...Object.entries(suites).map(([name, { about }]) => `  ${name.padEnd(10)}${about}`),
].join("\n");

/** The command line. Returns the exit code: 0, or 1 if an answer differs from the peer's; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, peer: text, only: text };
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { checkouts, peer, only = "" } = values;
  if (checkouts === undefined || peer === undefined || !Object.hasOwn(suites, positionals[0])) return reject(usage);
  const suite = suites[positionals[0]];
  const pairs = suite.pairs.filter(({ name }) => new RegExp(only).test(name));
  const missing = [peer, ...pairs.map(({ folder }) => join(checkouts, folder))].find((path) => !existsSync(path));
  if (missing !== undefined) return reject(`${missing} does not exist`);
  console.log("| model | peer | Talus | speed-up |\n|---|---|---|---:|");
  const ratios: number[] = [];
  let agrees = true;
  for (const pair of pairs) {
    const cwd = resolve(checkouts, pair.folder);
    const theirs = await runPeer(resolve(peer), pair, cwd, suite);
    if (!isCounted(theirs, suite)) {
      console.log(`| ${pair.name} | ${cellOf(theirs)} | | not counted |`);
      continue;
    }
    const ours = await runCommand([join(root, "bin/talus.js"), ...pair.args], cwd, 2 * suite.maxSeconds);
    const isSame = ours.exit === theirs.exit && suite.resultOf(ours) === suite.resultOf(theirs);
    const ratio = theirs.seconds / ours.seconds;
    agrees &&= isSame;
    ratios.push(ratio);
    console.log(`| ${pair.name} | ${cellOf(theirs)} | ${cellOf(ours)} | ${isSame ? ratio.toFixed(2) : "differs"} |`);
  }
  if (ratios.length > 0) console.log(summaryOf(ratios.toSorted((a, b) => a - b)));
  return agrees ? 0 : 1;
}

function reject(message: string): number {
  console.error(message);
  return 64;
}

async function runPeer(program: string, pair: Pair, cwd: string, { maxSeconds }: Suite): Promise<Run> {
  const out = mkdtempSync(join(tmpdir(), "talus-bench-"));
  try {
    return await runCommand(pair.peerArgs(out), cwd, maxSeconds, program);
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

/** The exit codes are those of a success, a deadlock and a violation. */
const isCounted = ({ exit, seconds }: Run, { minSeconds }: Suite): boolean =>
  [0, 11, 12, 13].includes(exit ?? -1) && seconds >= minSeconds;

const cellOf = ({ seconds, megabytes, exit }: Run): string =>
  `${seconds.toFixed(1)} s, ${megabytes ?? "?"} MB, ${exit === null ? "no answer" : `exit ${exit}`}`;

function summaryOf(sorted: readonly number[]): string {
  const n = sorted.length;
  const median = (sorted[(n - 1) >> 1] + sorted[n >> 1]) / 2;
  const mean = sorted.reduce((product, ratio) => product * ratio) ** (1 / n);
  return `\n${n} models: median ${median.toFixed(2)}, geometric mean ${mean.toFixed(2)}, least ${sorted[0].toFixed(2)}`;
}
