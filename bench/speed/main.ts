// speed: wall time, processor time and peak memory beside a peer, one run each, in turn. Output: Markdown.
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import type { Run } from "../case.ts";
import { runCommand } from "../run-case.ts";
import { type Pair, type Suite, suites } from "./suites.ts";

const usage = [
  "usage: npm run bench -- speed SUITE --checkouts DIR [--peer PROGRAM] [--peer-below SECONDS] [--only REGEX]",
  ...Object.entries(suites).map(([name, { about }]) => `  ${name.padEnd(10)}${about}`),
  "The peer's recorded answer stands in without --peer, and where its recorded processor time exceeds --peer-below.",
].join("\n");

/** A run of the peer, or what is recorded of one. */
type PeerRun = Partial<Run> & Pick<Run, "exit" | "cpuSeconds">;

interface Compared {
  readonly theirs: PeerRun | null;
  readonly ours: Run;
  readonly isCounted: boolean;
  readonly isSame: boolean;
}

/** The command line. Returns the exit code: 0, or 1 if an answer differs from the peer's; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, peer: text, "peer-below": text, only: text };
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { checkouts, peer, only = "" } = values;
  const below = Number(values["peer-below"] ?? Infinity);
  if (checkouts === undefined || Number.isNaN(below) || !Object.hasOwn(suites, positionals[0])) return reject(usage);
  const suite = suites[positionals[0]];
  const pairs = suite.pairs(root).filter(({ name }) => new RegExp(only).test(name));
  const paths = [peer, ...pairs.map(({ folder }) => join(checkouts, folder))];
  const missing = paths.find((path) => path !== undefined && !existsSync(path));
  if (missing !== undefined) return reject(`${missing} does not exist`);
  console.log("| model | peer | Talus | speed-up |\n|---|---|---|---:|");
  const rows: Compared[] = [];
  for (const pair of pairs) {
    const cwd = resolve(checkouts, pair.folder);
    const { recorded = null } = pair;
    const isRun = peer !== undefined && (recorded === null || (recorded.cpuSeconds ?? Infinity) <= below);
    const theirs: PeerRun | null = isRun ? await run(pair.peerArgs, cwd, suite.maxSeconds, resolve(peer)) : recorded;
    const isCounted = theirs !== null && hasVerdict(theirs) && (theirs.seconds ?? Infinity) >= suite.minSeconds;
    if (isRun && !isCounted && recorded === null) {
      console.log(`| ${pair.name} | ${cellOf(theirs)} | | not counted |`);
      continue;
    }
    const limit = suite.ownSeconds ?? 2 * suite.maxSeconds;
    const ours = await run((out) => [join(root, "bin/talus.js"), ...pair.args(out)], cwd, limit);
    const row = { theirs, ours, isCounted, isSame: isCounted && agrees(ours, theirs, suite) };
    rows.push(row);
    console.log(`| ${pair.name} | ${cellOf(theirs)} | ${cellOf(ours)} | ${comparison(row)} |`);
  }
  console.log(summaryOf(rows));
  return rows.every(({ isCounted, isSame }) => isSame || !isCounted) ? 0 : 1;
}

function reject(message: string): number {
  console.error(message);
  return 64;
}

async function run(args: Pair["args"], cwd: string, seconds: number, program?: string): Promise<Run> {
  const out = mkdtempSync(join(tmpdir(), "talus-bench-"));
  try {
    return await runCommand(args(out), cwd, seconds, program);
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

/** The exit codes are those of a success, a deadlock and a violation. */
const hasVerdict = ({ exit }: PeerRun): boolean => [0, 11, 12, 13].includes(exit ?? -1);

const agrees = (ours: Run, { exit, stdout }: PeerRun, { resultOf }: Suite): boolean =>
  ours.exit === exit && (stdout === undefined || resultOf(ours.stdout) === resultOf(stdout));

function cellOf(one: PeerRun | null): string {
  if (one === null) return "";
  const { seconds, cpuSeconds, megabytes, exit } = one;
  return [
    seconds === undefined ? "recorded" : `${seconds.toFixed(1)} s`,
    ...(cpuSeconds === null ? [] : [`${cpuSeconds.toFixed(1)} cpu s`]),
    ...(megabytes == null ? [] : [`${megabytes} MB`]),
    exit === null ? "no answer" : `exit ${exit}`,
  ].join(", ");
}

/** How many times faster Talus is; null if a time is not known. */
function ratioOf({ theirs, ours }: Compared, time: "seconds" | "cpuSeconds"): number | null {
  const [peer, own] = [theirs?.[time], ours[time]];
  return peer == null || own === null ? null : peer / own;
}

function comparison(row: Compared): string {
  if (!row.isCounted) return "not counted";
  if (!row.isSame) return hasVerdict(row.ours) ? "differs" : "no verdict";
  return ratioOf(row, "seconds")?.toFixed(2) ?? `${ratioOf(row, "cpuSeconds")?.toFixed(2) ?? "?"} (cpu)`;
}

function summaryOf(rows: readonly Compared[]): string {
  const same = rows.filter(({ isSame }) => isSame);
  const speedUps = (time: "seconds" | "cpuSeconds", name: string): readonly string[] => {
    const sorted = same.flatMap((row) => ratioOf(row, time) ?? []).sort((a, b) => a - b);
    const n = sorted.length;
    if (n === 0) return [];
    const median = (sorted[(n - 1) >> 1] + sorted[n >> 1]) / 2;
    const mean = sorted.reduce((product, ratio) => product * ratio) ** (1 / n);
    return [
      `${name}, ${n} models: median ${median.toFixed(2)}, geometric mean ${mean.toFixed(2)}, least ${sorted[0].toFixed(2)}`,
    ];
  };
  return [
    `\nTalus has a verdict on ${rows.filter(({ ours }) => hasVerdict(ours)).length} of ${rows.length} models,`,
    `and the peer's verdict on ${same.length} of the ${rows.filter(({ isCounted }) => isCounted).length} that count.`,
    ...speedUps("seconds", "Wall time"),
    ...speedUps("cpuSeconds", "Processor time"),
  ].join("\n");
}
