// engines: plain `check` beside the best of its engines alone, with the same workers. Output: Markdown. Each run is kept
// in bench/results/engines and is not repeated; delete that folder to measure again.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { runTool } from "../deep/run-tool.ts";
import { type Engine, type Row, rows } from "./models.ts";

const usage = `usage: node bench/run.js engines --checkouts DIR [--only REGEX] [--rounds 3] [--talus FILE] [--out DIR] PART
  screen   each engine alone, for as long as the listed best one takes
  compare  check and the listed best engine, alternated; the median of the rounds
  check    check alone, once`;

const commands: Readonly<Record<Engine | "check", readonly string[]>> = {
  check: ["check"],
  bounded: ["check", "--engine", "bounded"],
  explore: ["check", "--engine", "explore"],
  walks: ["check", "--engine", "walks"],
  proof: ["check", "--engine", "proof"],
};

interface Outcome {
  readonly answer: string;
  /** A violation, or no error in any reachable state. */
  readonly isDecided: boolean;
  readonly seconds: number;
  readonly cpuSeconds: number;
}

type Measure = (row: Row, command: Engine | "check", round: number, limit?: number) => Promise<Outcome>;

/** Seconds of `check` that the ratio does not count. */
const allowance = 1;

/** The command line. Returns the exit code: 0, 1 if `check` leaves open what its engine decides, 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, only: text, rounds: text, talus: text, out: text };
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { checkouts, only = "development", rounds = "3", talus = join(root, "bin/talus.js") } = values;
  const [part] = positionals;
  if (checkouts === undefined || !["screen", "compare", "check"].includes(part)) {
    console.log(usage);
    return 64;
  }
  const out = resolve(values.out ?? join(root, "bench/results/engines"));
  mkdirSync(out, { recursive: true });
  const measure: Measure = async (row, command, round, wallSeconds = 300) => {
    const file = join(out, `${row.name}-${command}-${round}.json`);
    const folder = resolve(row.folder.startsWith("./") ? root : checkouts, row.folder);
    if (!existsSync(file)) {
      const line = [process.execPath, resolve(talus), ...commands[command], ...row.args, "--json"];
      const { stdout, wallSeconds: seconds, cpuSeconds } = await runTool(line, folder, { wallSeconds });
      writeFileSync(file, JSON.stringify({ ...answerOf(stdout), seconds, cpuSeconds } satisfies Outcome));
    }
    return JSON.parse(readFileSync(file, "utf8"));
  };
  const chosen = rows.filter(({ name, set }) => [name, set].some((word) => new RegExp(`^(${only})$`).test(word)));
  if (part === "compare") return compare(chosen, Number(rounds), measure);
  for (const row of chosen)
    console.log(
      `| ${row.name} | ${part === "screen" ? await screen(row, measure) : show(await measure(row, "check", 0))} |`,
    );
  return 0;
}

function answerOf(stdout: string): Pick<Outcome, "answer" | "isDecided"> {
  if (!stdout.startsWith("{")) return { answer: "nothing", isDecided: false };
  const { verdict, complete, depth, trace } = JSON.parse(stdout);
  if (verdict === "unknown" || verdict === "error") return { answer: verdict, isDecided: false };
  if (verdict !== "holds" && verdict !== "proved")
    return { answer: `${verdict}, ${(trace?.states.length ?? 1) - 1} steps`, isDecided: true };
  return { answer: complete ? "complete" : `holds to depth ${depth}`, isDecided: complete };
}

const show = ({ answer, seconds, cpuSeconds }: Outcome): string =>
  `${answer}, ${seconds.toFixed(1)} s (${cpuSeconds.toFixed(1)} processor s)`;

async function screen(row: Row, measure: Measure): Promise<string> {
  const listed = await measure(row, row.best, 0, 60);
  const cells = [`${row.best}: ${show(listed)}`];
  for (const engine of ["bounded", "explore", "walks", "proof"] as const) {
    const other = engine === row.best ? null : await measure(row, engine, 0, listed.seconds);
    if (other?.isDecided === true) cells.push(`${engine}: ${show(other)}`);
  }
  return cells.join("; ");
}

const median = <T>(all: readonly T[], key: (one: T) => number): T =>
  all.toSorted((a, b) => key(a) - key(b))[all.length >> 1];

async function compare(chosen: readonly Row[], rounds: number, measure: Measure): Promise<number> {
  console.log("| model | best engine | `check` | ratio |\n|---|---|---|---:|");
  const results: { readonly set: string; readonly ratio: number; readonly isWeaker: boolean }[] = [];
  for (const row of chosen) {
    const runs: (readonly [Outcome, Outcome])[] = [];
    for (let round = 1; round <= rounds; round++)
      runs.push([await measure(row, row.best, round), await measure(row, "check", round)]);
    const [alone, together] = [0, 1].map((i) => median(runs, (pair) => pair[i].seconds)[i]);
    const ratio = Math.max(0, together.seconds - allowance) / alone.seconds;
    results.push({ set: row.set, ratio, isWeaker: alone.isDecided && !together.isDecided });
    console.log(`| ${row.name} | ${row.best}: ${show(alone)} | ${show(together)} | ${ratio.toFixed(2)} |`);
  }
  for (const set of new Set(results.map((one) => one.set))) {
    const own = results.filter((one) => one.set === set);
    const ratios = own.map(({ ratio }) => ratio);
    const weaker = own.filter(({ isWeaker }) => isWeaker).length;
    console.log(
      `\n${set}: median ${median(ratios, Number).toFixed(2)}, worst ${Math.max(...ratios).toFixed(2)}; ${weaker} of ${own.length} weaker`,
    );
  }
  return results.some(({ isWeaker }) => isWeaker) ? 1 : 0;
}
