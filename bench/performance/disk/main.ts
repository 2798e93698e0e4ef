// disk: the cost of spilling, a model of over 100 million states, and resuming after SIGKILL. Output: Markdown.
// Finished rows are kept in bench/results/disk, and are run again only with --fresh.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { killAndResume } from "./kill-and-resume.ts";
import { type Measured, outcomeOf, runExplore } from "./run-explore.ts";

type Result = readonly [isMet: boolean, measured: string];

const membership = ["specs/cluster-membership/ClusterMembership.tla", "--workers", "2"];
const shift = (states: number, invariant: string, workers = 2): readonly string[] =>
  `bench/performance/disk/Shift.tla --const N=${states} --inv ${invariant} --workers ${workers}`.split(" ");

const rows: Readonly<Record<string, (root: string) => Promise<Result>>> = {
  "spill-membership": (root) => spillCost(root, membership),
  "large-shift": (root) => largeModel(root, 110_000_000),
  "kill-membership": (root) => killAndResume(root, [...membership, "--const", "MaxViewNum=2"]),
  // with one thread, the counts at a violation are exact
  "kill-counterexample": (root) => killAndResume(root, shift(4_000_000, "NotLast", 1)),
};

/** The command line. Returns the exit code: 0, or 1 if a target is missed; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const { values } = parseArgs({ args: [...args], options: { only: { type: "string" }, fresh: { type: "boolean" } } });
  const names = Object.keys(rows).filter((name) => new RegExp(values.only ?? "").test(name));
  if (names.length === 0) {
    console.log(`usage: node bench/run.js disk [--only ${Object.keys(rows).join("|")}] [--fresh]`);
    return 64;
  }
  const out = join(root, "bench/results/disk");
  mkdirSync(out, { recursive: true });
  console.log("| row | target | measured |\n|---|---|---|");
  let code = 0;
  for (const name of names) {
    const file = join(out, `${name}.json`);
    if (values.fresh === true || !existsSync(file)) writeFileSync(file, JSON.stringify(await rows[name](root)));
    const [isMet, measured]: Result = JSON.parse(readFileSync(file, "utf8"));
    console.log(`| ${name} | ${isMet ? "met" : "NOT MET"} | ${measured} |`);
    if (!isMet) code = 1;
  }
  return code;
}

async function spillCost(root: string, args: readonly string[]): Promise<Result> {
  const spilling = await runExplore(root, [...args, "--memory", "96"]);
  const inMemory = await runExplore(root, [...args, "--disk", "0"]);
  const ratio = spilling.seconds / inMemory.seconds;
  const { spilledStates = 0, spilledFingerprints = 0 } = spilling.report?.stats ?? {};
  const isMet =
    outcomeOf(spilling) === outcomeOf(inMemory) && spilledStates > 0 && spilledFingerprints > 0 && ratio <= 2;
  return [isMet, `in memory: ${describe(inMemory)}; --memory 96: ${describe(spilling)}; ratio ${ratio.toFixed(2)}`];
}

async function largeModel(root: string, states: number): Promise<Result> {
  const run = await runExplore(root, [...shift(states, "InRange"), "--memory", "512"]);
  const { distinct, generated } = run.report?.stats ?? {};
  return [run.report?.complete === true && distinct === states && generated === 2 * states + 1, describe(run)];
}

function describe(run: Measured): string {
  const { diskBytes, spilledStates, spilledFingerprints } = run.report?.stats ?? {};
  const disk = `, ${diskBytes} bytes on disk, ${spilledStates} queued states and ${spilledFingerprints} fingerprints spilled`;
  return `${outcomeOf(run)}, ${run.seconds.toFixed(1)} s, ${run.megabytes} MB resident${diskBytes === undefined ? "" : disk}`;
}
