// speed: wall time, processor time and peak memory beside a peer and other builds, in turn. Output: Markdown.
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import type { Run } from "../../case.ts";
import { keep, readKept } from "../../kept.ts";
import { manyanCommand } from "../../manyan-command.ts";
import { runCommand } from "../../run-case.ts";
import { type Comparison, cellOf, hasVerdict, medianRun, type OtherRun, speedUpOf, summaryOf } from "./comparison.ts";
import { type Figure, figureOf, type Peer } from "./chart-figures.ts";
import { renewChart } from "./renew-chart.ts";
import { type Pair, type Suite, suites } from "./suites.ts";
import { tlcCommand, tlcOption } from "../../tlc-jar.ts";

const usage = [
  "usage: npm run bench -- speed SUITE --checkouts DIR [--tlc CLASSPATH | --apalache FILE] [--peer-below SECONDS]",
  "         [--build 'bin/talus.js OPTIONS']... [--rounds N] [--only REGEX] [--chart] [--manyan FILE] [--keep]",
  ...Object.entries(suites).map(([name, { about }]) => `  ${name.padEnd(10)}${about}`),
  "The peer's recorded answer stands in without --apalache, and where its recorded processor time exceeds --peer-below.",
  "--build names another build of Talus, or this one with further options. Figures are medians over the rounds.",
  "--chart, for tlc and users with their peer, also runs plain check. On two cores it redraws the README's chart.",
  "--manyan, for tlc, also runs Manyan, with and without -jit.",
  "--keep stores the peers' runs in bench/results/speed, and uses those that are there in every round.",
].join("\n");

interface Settings {
  readonly suite: Suite;
  readonly checkouts: string;
  readonly talus: string;
  /** The command that starts the peer. */
  readonly peer: readonly string[] | undefined;
  readonly peerBelow: number;
  readonly manyan: string | undefined;
  /** With `--keep`, the folder for the peers' runs. */
  readonly kept: string | undefined;
  /** Each is a path to `bin/talus.js`, and options. */
  readonly builds: readonly (readonly string[])[];
  readonly rounds: number;
  /** Set with `--chart`. */
  readonly charted: Peer | undefined;
}

interface Row {
  /** With the peer, with each other build, and with Manyan. */
  readonly comparisons: readonly Comparison[];
  /** Null without `--chart`, and unless the peer has run and counts. */
  readonly check: { readonly figure: Figure; readonly differs: boolean } | null;
}

/** The command line. Returns the exit code: 0, or 1 if an answer differs from another; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const build = { type: "string", multiple: true } as const;
  const flag = { type: "boolean" } as const;
  const peers = { tlc: tlcOption, apalache: text, manyan: text, "peer-below": text };
  const options = { checkouts: text, ...peers, only: text, rounds: text, build, chart: flag, keep: flag };
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { checkouts, tlc, apalache, manyan, only = "" } = values;
  const [peerBelow, rounds] = [Number(values["peer-below"] ?? Infinity), Number(values.rounds ?? 1)];
  if (checkouts === undefined || Number.isNaN(peerBelow) || !(rounds >= 1) || !Object.hasOwn(suites, positionals[0]))
    return reject(usage);
  const suite = suites[positionals[0]];
  const peer = peerCommand(suite, tlc, apalache);
  const charted = values.chart === true ? suite.charted : undefined;
  if (values.chart === true && (charted === undefined || peer === undefined)) return reject(usage);
  if (manyan !== undefined && suite !== suites.tlc) return reject(usage);
  const builds = (values.build ?? []).map((line) => line.split(" "));
  const pairs = suite.pairs(root).filter(({ name }) => new RegExp(only).test(name));
  const paths = [
    apalache,
    manyan,
    ...builds.map(([path]) => path),
    ...pairs.map(({ folder }) => resolve(checkouts, folder)),
  ];
  const missing = paths.find((path) => path !== undefined && !existsSync(path));
  if (missing !== undefined) return reject(`${missing} does not exist`);

  const kept = values.keep === true ? join(root, "bench/results/speed", positionals[0]) : undefined;
  const talus = join(root, "bin/talus.js");
  const settings = { suite, checkouts, talus, peer, peerBelow, manyan, kept, builds, rounds, charted };
  const names = ["the peer", ...(values.build ?? []), ...(manyan === undefined ? [] : ["Manyan", "Manyan -jit"])];
  const hasPeer = peer !== undefined || pairs.some(({ recorded }) => recorded !== undefined);
  const columns = [...names.keys()].slice(hasPeer ? 0 : 1);
  console.log(`| model | Talus |${columns.map((i) => ` ${names[i]} | speed-up |`).join("")}`);
  console.log(`|---|---|${"---|---:|".repeat(columns.length)}`);
  const rows: (readonly Comparison[])[] = [];
  const checks: NonNullable<Row["check"]>[] = [];
  for (const pair of pairs) {
    const { comparisons: row, check } = await compare(pair, settings);
    rows.push(row);
    if (check !== null) checks.push(check);
    const cells = columns.map((i) => ` ${cellOf(row[i].theirs)} | ${speedUpOf(row[i])} |`);
    console.log(`| ${pair.name} | ${cellOf(row[0].ours)} |${cells.join("")}`);
  }
  for (const i of columns)
    console.log(
      summaryOf(
        names[i],
        rows.map((row) => row[i]),
      ),
    );
  if (charted !== undefined)
    renewChart(
      root,
      charted,
      checks.map(({ figure }) => figure),
    );
  if (checks.some(({ differs }) => differs)) return 1;
  return rows.flat().every(({ isCounted, isSame }) => isSame || !isCounted) ? 0 : 1;
}

function peerCommand(suite: Suite, tlc: string | undefined, apalache: string | undefined): Settings["peer"] {
  if (suite === suites.tlc) return tlc === undefined ? undefined : tlcCommand(tlc, "several workers");
  return apalache === undefined ? undefined : [resolve(apalache)];
}

/** Runs all programs in turn. */
async function compare(pair: Pair, settings: Settings): Promise<Row> {
  const { suite, peer, builds, charted } = settings;
  const cwd = resolve(settings.checkouts, pair.folder);
  const { recorded = null } = pair;
  const isQuick = recorded === null || (recorded.cpuSeconds ?? Infinity) <= settings.peerBelow;
  let runsPeer = peer !== undefined && pair.lacksPeer !== true && isQuick;
  const talus = async ([path, ...options]: readonly string[], args = pair.args): Promise<Run> => {
    const command: Pair["args"] = (out) => [process.execPath, resolve(path), ...args(out), ...options];
    const ours = await run(command, cwd, suite.ownSeconds ?? 2 * suite.maxSeconds);
    return { ...ours, exit: pair.exitOf?.(ours) ?? ours.exit };
  };
  const peerLine: Pair["args"] = (out) => [...(pair.peerPrefix?.(out) ?? []), ...(peer ?? []), ...pair.peerArgs(out)];
  const check = (): readonly string[] => ["check", ...(pair.checkArgs?.(ofPeer[0]) ?? []), "--json"];
  const commands = [[settings.talus], ...builds];
  const ofPeer: Run[] = [];
  const ofCheck: Run[] = [];
  const ofBuilds = commands.map((): Run[] => []);
  for (let round = 0; round < settings.rounds; round++) {
    for (const [i, command] of commands.entries()) ofBuilds[i].push(await talus(command));
    runsPeer &&= suite.skipsUnanswered !== true || hasVerdict(ofBuilds[0][0]);
    if (runsPeer && ofPeer.every(hasVerdict))
      ofPeer.push(await unlessKept(settings, `${pair.name} peer`, () => run(peerLine, cwd, suite.maxSeconds)));
    if (charted !== undefined && runsPeer && ofPeer.every(hasVerdict))
      ofCheck.push(await talus([settings.talus], check));
  }
  const [ours, ...others] = ofBuilds.map(medianRun);
  const against = (theirs: OtherRun | null): Comparison => {
    const isCounted = theirs !== null && hasVerdict(theirs);
    return { theirs, ours, isCounted, isSame: isCounted && agrees(ours, theirs, suite) };
  };
  const withPeer = against(runsPeer ? medianRun(ofPeer) : recorded);
  const ofManyan = await runManyan(pair, cwd, settings);
  const comparisons = [withPeer, ...[...others, ...ofManyan].map(against)];
  if (charted === undefined || !runsPeer || !withPeer.isCounted) return { comparisons, check: null };
  const plain = medianRun(ofCheck);
  const figure = figureOf(pair.name, charted, medianRun(ofPeer), plain);
  return { comparisons, check: { figure, differs: figure.checkSeconds === null && hasVerdict(plain) } };
}

const manyanSeconds = 40;

/** Runs Manyan once without `-jit`, and if that has a verdict, once with it. Manyan takes TLC's arguments. */
async function runManyan(pair: Pair, cwd: string, settings: Settings): Promise<readonly (Run | null)[]> {
  const { manyan } = settings;
  if (manyan === undefined) return [];
  const runWith = (...options: readonly string[]): Promise<Run> => {
    const line: Pair["args"] = (out) => [...manyanCommand(manyan), ...options, ...pair.peerArgs(out)];
    return unlessKept(settings, [pair.name, "manyan", ...options].join(" "), () => run(line, cwd, manyanSeconds));
  };
  const plain = await runWith();
  return [plain, hasVerdict(plain) ? await runWith("-jit") : null];
}

async function unlessKept({ kept }: Settings, name: string, measure: () => Promise<Run>): Promise<Run> {
  if (kept === undefined) return measure();
  const file = join(kept, `${name.replace(/[^\w.-]+/g, "_")}.json`);
  return readKept<Run>(file) ?? keep(file, await measure());
}

function reject(message: string): number {
  console.error(message);
  return 64;
}

const cacheHome = join(tmpdir(), "talus-bench-cache");

/** Each run pays for Quint's compiler, as after an edit of the spec. */
async function run(command: Pair["args"], cwd: string, seconds: number): Promise<Run> {
  const out = mkdtempSync(join(tmpdir(), "talus-bench-"));
  try {
    rmSync(join(cacheHome, "talus/quint"), { recursive: true, force: true });
    const [program, ...args] = command(out);
    return await runCommand(args, cwd, seconds, program, { ...process.env, XDG_CACHE_HOME: cacheHome });
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

const agrees = (ours: Run, { exit, stdout }: OtherRun, { resultOf }: Suite): boolean =>
  ours.exit === exit && (stdout === undefined || resultOf(ours.stdout) === resultOf(stdout));
