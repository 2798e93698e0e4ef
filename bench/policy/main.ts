// policy: records the strategies of `check`, replays its policy on the recordings, and measures real runs. Output: Markdown.
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { type EngineName, engineNames } from "../../src/answer/index.ts";
import { withValueOrderOf } from "../../src/frontend/model/value-order.ts";
import { readModel } from "../../src/index.ts";
import { median } from "../median.ts";
import { runProcess } from "../run-process.ts";
import { type PolicyModel, policyModels } from "./models.ts";
import { record, recordAgain } from "./record.ts";
import { type Recording, readRecordings, recordingsFile } from "./recording.ts";
import { bestAlone, type Replayed, replay, scoreOf } from "./replay.ts";

const usage = `usage: npm run bench -- policy [replay] [--held-out] [--only REGEX] [--cores 2]
       npm run bench -- policy record --checkouts DIR [--held-out] [--only REGEX] [--engine NAME]
       npm run bench -- policy measure --checkouts DIR [--held-out] [--only REGEX] [--rounds 1] [--build OTHER/bin/talus.js]
  Repositories are cloned as OWNER+NAME. Set TALUS_TUNING to replay other constants.`;

/** The command line. Returns the exit code: 0, or 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = {
    checkouts: text,
    only: text,
    cores: text,
    rounds: text,
    build: text,
    engine: text,
    "held-out": { type: "boolean" },
  } as const;
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { checkouts, only = "", cores = "2", rounds = "1", build } = values;
  const engine = engineNames.find((name) => name === values.engine);
  const [action = "replay"] = positionals;
  const models = policyModels(root).filter(
    ({ name, isHeldOut }) => isHeldOut === (values["held-out"] === true) && new RegExp(only).test(name),
  );
  const recordings = new Map(readRecordings(root).map((recording) => [recording.model, recording]));
  const recorded = models.flatMap((model) => {
    const recording = recordings.get(model.number);
    return recording === undefined ? [] : [{ model, recording }];
  });
  if (action === "replay") await printReplay(recorded, Number(cores));
  else if (action === "record" && checkouts !== undefined && engine === values.engine)
    await recordAll(models, recordings, checkouts, root, engine);
  else if (action === "measure" && checkouts !== undefined) {
    const builds = [join(root, "bin/talus.js"), ...(build === undefined ? [] : [resolve(build)])];
    await printMeasured(recorded, checkouts, builds, Number(rounds));
  } else {
    console.error(usage);
    return 64;
  }
  return 0;
}

type Recorded = readonly { readonly model: PolicyModel; readonly recording: Recording }[];

const cell = ({ winner, seconds }: Replayed): string => `${winner ?? "undecided"}, ${seconds.toFixed(1)} s`;

function printScore(title: string, runs: Parameters<typeof scoreOf>[0]): void {
  const { mean, worst, meanOfAll, lost } = scoreOf(runs);
  const [slow, most, all] = [mean, worst, meanOfAll].map((ratio) => ratio.toFixed(2));
  console.log(
    `\n${title} over the best engine: ${slow}, at most ${most}, where that needs over 3 s; ${all} on all. Lost: ${lost}.`,
  );
}

async function printReplay(recorded: Recorded, cores: number): Promise<void> {
  process.env.TALUS_MAX_THREADS = String(cores);
  console.log("| model | best engine | check |\n|---|---|---|");
  const runs = [];
  for (const { model, recording } of recorded) {
    const run = { best: bestAlone(recording, cores), check: await replay(recording, cores) };
    console.log(`| ${model.name} | ${run.best.winner === undefined ? "none" : cell(run.best)} | ${cell(run.check)} |`);
    runs.push(run);
  }
  printScore("Replayed, check", runs);
}

/** Replaces the recordings of these models, or only those of one engine, and saves them after each. */
async function recordAll(
  models: readonly PolicyModel[],
  all: Map<number, Recording>,
  checkouts: string,
  root: string,
  engine?: EngineName,
): Promise<void> {
  for (const { number, name, filesIn } of models) {
    const model = await readModel(filesIn(checkouts));
    const before = all.get(number);
    const recorded = await withValueOrderOf(model, () =>
      engine === undefined || before === undefined ? record(model) : recordAgain(model, engine, before),
    );
    const recording = { model: number, ...recorded };
    const lines = [...all.set(number, recording).values()].sort((a, b) => a.model - b.model);
    writeFileSync(join(root, recordingsFile), lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
    console.log(`${name}: ${cell(bestAlone(recording, 2))}`);
  }
}

/** Runs the engine that wins each recording, and plain `check` of each build, in turn. It skips the models that no
 *  recording decides, or decides within 3 s. */
async function printMeasured(
  recorded: Recorded,
  checkouts: string,
  builds: readonly string[],
  rounds: number,
): Promise<void> {
  console.log(`| model | best engine | ${builds.join(" | ")} |\n|---|---|${"---|".repeat(builds.length)}`);
  const rows: Replayed[][] = [];
  for (const { model, recording } of recorded) {
    const { winner, seconds } = bestAlone(recording, 2);
    if (winner === undefined || seconds <= 3) continue;
    const { spec, config } = model.filesIn(checkouts);
    const check = ["check", spec, "--config", config, "--workers=2", "--json"];
    const lines = [[builds[0], ...check, `--engine=${winner}`], ...builds.map((talus) => [talus, ...check])];
    const runs = lines.map((): Replayed[] => []);
    for (let round = 0; round < rounds; round++)
      for (const [i, line] of lines.entries()) runs[i].push(await timed(line));
    rows.push(runs.map((all) => ({ winner: all[0].winner, seconds: median(all.map((run) => run.seconds)) })));
    console.log(`| ${model.name} | ${rows[rows.length - 1].map(cell).join(" | ")} |`);
  }
  for (const [i, talus] of builds.entries())
    printScore(
      talus,
      rows.map((row) => ({ best: row[0], check: row[i + 1] })),
    );
}

/** A run that needs more wall seconds counts as undecided. */
const maxSeconds = 120;

async function timed(line: readonly string[]): Promise<Replayed> {
  const { stdout, seconds } = await runProcess([process.execPath, ...line], {
    isOver: (used) => used.seconds > maxSeconds,
  });
  const { complete, trace, engine } = stdout.startsWith("{")
    ? JSON.parse(stdout)
    : { complete: false, trace: null, engine: null };
  return { seconds, winner: complete === true || trace !== null ? engine : undefined };
}
