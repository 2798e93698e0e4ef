// Whole commands with the compiled search, beside the interpreter or another build.
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { geometricMean } from "../../geometric-mean.ts";
import { median } from "../../median.ts";
import { runProcess } from "../../run-process.ts";
import { compareWithCheck } from "./beside-check.ts";
import { type Model, modelsOf } from "./models.ts";
import { comparePeers } from "./peers.ts";
import { runTlc } from "./run-peer.ts";
import { wholeSeconds } from "./run-search.ts";
import { measureSetUps } from "./set-up.ts";

const usage = `usage: node bench/run.js compiled --checkouts DIR [--only REGEX] [--build FILE] [--command explore|check]
       [--workers N (1)] [--seconds S (60)] [--rounds N (1)] [--memory MB] [--alone] [--tlc CLASSPATH]
  REGEX selects names or sets of bench/performance/compiled/models.tsv. The other side is --compile never, or FILE.
  TLC runs for 30 s with two workers, and is extrapolated to the states that this build has generated.
  "compiled peers" compares with TLC and Manyan, "compiled check" compares plain check with explore, and
  "compiled set-up" measures the time until a circuit is in use.`;

/** One run. `states` is 0 if another engine than the explicit search has answered. */
interface Measured {
  readonly verdict: string;
  readonly states: number;
  readonly generated: number;
  readonly seconds: number;
  readonly megabytes: number;
  readonly isCompiled: boolean;
}

async function measure(command: readonly string[], cwd: string): Promise<Measured> {
  const started = performance.now();
  const { stdout } = await runProcess([process.execPath, ...command, "--json"], { cwd });
  const seconds = (performance.now() - started) / 1000;
  const { verdict = "crash", stats = {} } = JSON.parse(stdout || "{}");
  return {
    verdict,
    seconds,
    states: stats.distinct ?? 0,
    generated: stats.generated ?? 0,
    megabytes: stats.peakMegabytes,
    isCompiled: "circuits" in stats,
  };
}

/** The ratio of the times if both runs have decided, and otherwise that of their distinct states a second. */
function speedUp(own: Measured, other: Measured): number {
  const areDecided = own.verdict !== "unknown" && other.verdict !== "unknown";
  return (other.seconds / own.seconds) * (areDecided ? 1 : own.states / other.states);
}

const tlcSeconds = 30;

/** Returns the time that TLC needs for the states of a run, over the time of that run; null if TLC has no rate. */
async function speedUpOverTlc(classPath: string, model: Model, own: Measured): Promise<number | null> {
  const seconds = wholeSeconds(await runTlc(classPath, model, tlcSeconds), own.generated);
  return seconds === null ? null : seconds / own.seconds;
}

const cellsOf = ({ verdict, states, seconds, megabytes }: Measured): string =>
  `${verdict}, ${states.toLocaleString("en")} states, ${seconds.toFixed(1)} s, ${megabytes} MB`;

export async function main(args: string[], root: string): Promise<number> {
  if (args[0] === "peers") return comparePeers(args.slice(1), root);
  if (args[0] === "check") return compareWithCheck(args.slice(1), root);
  if (args[0] === "set-up") return measureSetUps(args.slice(1), root);
  const text = (given?: string) => ({ type: "string", ...(given === undefined ? {} : { default: given }) }) as const;
  const { values } = parseArgs({
    args,
    options: {
      ...{ checkouts: text(), only: text("^(finite|long)$"), build: text(), memory: text(), command: text("explore") },
      ...{ workers: text("1"), seconds: text("60"), rounds: text("1"), alone: { type: "boolean" }, tlc: text() },
    },
  });
  const { checkouts, build, memory, only = "", command = "", workers = "", seconds = "" } = values;
  if (checkouts === undefined) {
    console.log(usage);
    return 64;
  }
  const talus = join(root, "bin/talus.js");
  const ratios: number[] = [];
  const tlcRatios: number[] = [];
  let differences = 0;
  console.log("| model | search | this build | other side | ratio | beside TLC |\n|---|---|---|---|--:|--:|");
  for (const model of modelsOf(root, checkouts, only)) {
    const { name, spec: path, config, options } = model;
    const line = [
      ...[command, path, "--config", config, "--workers", workers, "--timeout", seconds],
      ...(memory === undefined ? [] : ["--memory", memory]),
      ...options,
    ];
    const otherSide = build === undefined ? [talus, ...line, "--compile", "never"] : [resolve(build), ...line];
    const pairs: (readonly [Measured, Measured])[] = [];
    for (let round = 0; round < Number(values.rounds); round++) {
      const own = await measure([talus, ...line], dirname(path));
      pairs.push([own, values.alone === true ? own : await measure(otherSide, dirname(path))]);
    }
    const [own, other] = pairs[0];
    const ratio = median(pairs.map((pair) => speedUp(...pair)));
    const isComplete = own.verdict === "holds" && other.verdict === "holds" && command === "explore";
    const differs = isComplete
      ? own.states !== other.states
      : ![own.verdict, "unknown"].includes(other.verdict) && own.verdict !== "unknown";
    differences += Number(differs);
    ratios.push(ratio);
    const beside =
      values.alone === true ? "| |" : `${cellsOf(other)} | ${ratio.toFixed(2)}${differs ? " DIFFERS" : ""} |`;
    const overTlc = values.tlc === undefined ? null : await speedUpOverTlc(values.tlc, model, own);
    if (overTlc !== null) tlcRatios.push(overTlc);
    const search = own.isCompiled ? "compiled" : "interpreted";
    console.log(`| ${name} | ${search} | ${cellsOf(own)} | ${beside} ${overTlc?.toFixed(2) ?? ""} |`);
  }
  if (tlcRatios.length > 0)
    console.log(`\nGeometric mean beside TLC, ${tlcRatios.length} models: ${geometricMean(tlcRatios).toFixed(2)}`);
  if (values.alone !== true) console.log(`\nGeometric mean: ${geometricMean(ratios).toFixed(2)}`);
  return differences === 0 ? 0 : 1;
}
