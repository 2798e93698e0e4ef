// reach: the share of the survey's models on which the bounded search answers within a limit of processor time.
// Output: Markdown. Each run is kept in bench/results/reach/{tlc,LABEL} and is not repeated; delete it to run again.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { readSample, type SampledModel } from "../../compatibility/conformance/read-sample.ts";
import { cached, isAccepted, type Run, runLimited } from "../../compatibility/conformance/run-limited.ts";
import { runProcess, type Usage } from "../../run-process.ts";
import { initialStatesLine } from "../../compatibility/survey/compare.ts";
import { readTable } from "../../read-table.ts";
import { tlcCommand, tlcOption } from "../../tlc-jar.ts";

const usage = `usage: node bench/run.js reach --checkouts DIR --tlc CLASSPATH [--part development|reserved]
  [--talus COMMAND] [--label NAME] [--only REGEX]
DIR holds each repository as OWNER+NAME. The reserved part is for reporting only: no repair may be guided by it.`;

/** A number of steps, and the processor seconds for them. */
interface Goal {
  readonly length: number;
  readonly seconds: number;
}

type MeasuredRun = Run & Omit<Usage, "cpuSeconds">;

const short: Goal = { length: 5, seconds: 30 };
const long: Goal = { length: 10, seconds: 60 };
const maxMegabytes = 2048;
const tlcSeconds = 10;

/** The command line. Returns the exit code: 0, or 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, part: text, tlc: tlcOption, talus: text, label: text, only: text };
  const { values } = parseArgs({ args: [...args], options });
  const { checkouts, tlc, part = "development", label = "talus", only = "" } = values;
  const [survey, results] = [join(root, "bench/compatibility/survey"), join(root, "bench/results/reach")];
  const names = namesOf(survey, part);
  if (checkouts === undefined || tlc === undefined || names.size === 0) {
    console.log(usage);
    return 64;
  }
  const talus = values.talus?.split(" ") ?? [process.execPath, join(root, "bin/talus.js")];
  const models = readSample(survey, checkouts, only).filter(({ name }) => names.has(name));
  const rows: (readonly (string | null)[])[] = [];
  console.log(`| model | ${short.length} steps | ${long.length} steps |\n|---|---|---|`);
  for (const model of models) {
    const loaded = await cached(join(results, "tlc"), model.name, () => load(tlcCommand(tlc, "one worker"), model));
    if (!isAccepted(loaded) && !initialStatesLine.test(loaded.output)) continue;
    const runTo = (goal: Goal): Promise<MeasuredRun> =>
      cached(join(results, label, String(goal.length)), model.name, () => search(talus, model, goal));
    const longRun = await runTo(long);
    // the search deepens step by step, so the long run contains the short one
    const shortRun = failureOf(longRun, short) === null ? longRun : await runTo(short);
    const row = [failureOf(shortRun, short), failureOf(longRun, long)];
    rows.push(row);
    if (row.some((failure) => failure !== null))
      console.log(`| ${model.name} | ${row.map((failure) => failure ?? "answered").join(" | ")} |`);
  }
  console.log(`- TLC accepts ${rows.length} of ${models.length}`);
  for (const [i, { length, seconds }] of [short, long].entries())
    console.log(`- ${length} steps in ${seconds} s: ${rows.filter((row) => row[i] === null).length} of ${rows.length}`);
  return 0;
}

/** The names of the models in one part of the survey. */
function namesOf(survey: string, part: string): ReadonlySet<string> {
  const rows = readTable(join(survey, "models.tsv")).filter((row) => row.part === part);
  return new Set(rows.map(({ repository, config }) => `${repository}/${config}`));
}

/** Runs TLC until it has computed the initial states. */
async function load(tlc: readonly string[], { directory, config, spec }: SampledModel): Promise<Run> {
  const scratch = mkdtempSync(join(tmpdir(), "talus-reach-"));
  const line = [...tlc, "-workers", "1", "-metadir", scratch, "-config", config, spec];
  try {
    return await runLimited(line, directory, tlcSeconds, initialStatesLine);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** At the limit Talus is interrupted, not killed, so that it names the costliest expression. */
async function search(talus: readonly string[], model: SampledModel, goal: Goal): Promise<MeasuredRun> {
  const options = ["--engine=bounded", `--length=${goal.length}`, "--workers=1", `--memory=${maxMegabytes}`, "--json"];
  const secondsOf = (used: Usage): number => used.cpuSeconds ?? used.seconds;
  const run = await runProcess([...talus, "check", ...options, "--config", model.config, model.spec], {
    cwd: model.directory,
    isGentle: true,
    isOver: (used) => secondsOf(used) > goal.seconds,
  });
  if (run.error !== undefined) throw run.error;
  const exit = run.isStopped ? "limit" : (run.exit ?? 255);
  return { exit, output: run.stdout, seconds: secondsOf(run), megabytes: run.megabytes };
}

/** Returns why a run does not count, or null if it answers within the limits. */
function failureOf({ exit, output, seconds, megabytes }: MeasuredRun, goal: Goal): string | null {
  if (!output.startsWith("{") || exit === 255) return `no report, exit ${exit}`;
  const { verdict, reason } = JSON.parse(output);
  if (verdict === "unknown" || verdict === "error") return `${verdict}: ${reason}`.replaceAll(/[|\n]/g, " ");
  if (seconds > goal.seconds) return "too late";
  return (megabytes ?? 0) > maxMegabytes ? "too much memory" : null;
}
