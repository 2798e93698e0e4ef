// Real runs of plain `check`, beside its best engine, other builds and TLC.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { median } from "../../median.ts";
import { runProcess } from "../../run-process.ts";
import { bestAlone, type Replayed } from "./replay.ts";
import { cell, printScore, type Recorded } from "./report.ts";
import { tlcCommand } from "../../tlc-jar.ts";

interface Settings {
  readonly checkouts: string;
  /** Paths of `bin/talus.js`; the first is this build. */
  readonly builds: readonly string[];
  /** The class path of TLC. */
  readonly tlc: string | undefined;
  readonly rounds: number;
}

/** A run that needs more wall seconds counts as undecided. */
const maxSeconds = 120;

/** Runs the engine that wins each recording, and plain `check` of each build, in turn. It skips the models that no
 *  recording decides, or decides within 3 s. TLC runs once, and is stopped when it has taken longer than this build. */
export async function printMeasured(recorded: Recorded, { checkouts, builds, tlc, rounds }: Settings): Promise<void> {
  const columns = ["model", "best engine", ...builds, ...(tlc === undefined ? [] : ["TLC"])];
  console.log(`| ${columns.join(" | ")} |\n|${"---|".repeat(columns.length)}`);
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
    const row = runs.map((all) => ({ winner: all[0].winner, seconds: median(all.map((run) => run.seconds)) }));
    rows.push(row);
    const ofTlc = tlc === undefined ? [] : [await tlcCell(tlc, spec, config, row[1].seconds)];
    console.log(`| ${[model.name, ...row.map(cell), ...ofTlc].join(" | ")} |`);
  }
  for (const [i, talus] of builds.entries())
    printScore(
      talus,
      rows.map((row) => ({ best: row[0], check: row[i + 1] })),
    );
}

/** Runs `explore` for a minute, and then plain `check` of each build, on the models that no recording decides. */
export async function printUndecided(recorded: Recorded, { checkouts, builds }: Settings): Promise<void> {
  console.log(`| model | explore | ${builds.join(" | ")} |\n|---|---|${"---|".repeat(builds.length)}`);
  for (const { model, recording } of recorded) {
    if (bestAlone(recording, 2).winner !== undefined) continue;
    const { spec, config } = model.filesIn(checkouts);
    const words = [spec, "--config", config, "--workers=2", "--json"];
    const runs = [await timed([builds[0], "explore", ...words], 60)];
    for (const talus of builds) runs.push(await timed([talus, "check", ...words]));
    console.log(`| ${[model.name, ...runs.map(cell)].join(" | ")} |`);
  }
}

async function timed(line: readonly string[], limit = maxSeconds): Promise<Replayed> {
  const { stdout, seconds } = await runProcess([process.execPath, ...line], {
    isOver: (used) => used.seconds > limit,
  });
  const { complete, trace, engine } = stdout.startsWith("{")
    ? JSON.parse(stdout)
    : { complete: false, trace: null, engine: null };
  return { seconds, winner: complete === true || trace !== null ? engine : undefined };
}

async function tlcCell(tlc: string, spec: string, config: string, limit: number): Promise<string> {
  const states = mkdtempSync(join(tmpdir(), "talus-bench-"));
  try {
    const words = ["-workers", "2", "-metadir", states, "-config", config, spec];
    const { stdout, seconds } = await runProcess([...tlcCommand(tlc, "several workers"), ...words], {
      cwd: dirname(spec),
      isOver: (used) => used.seconds > limit,
    });
    if (seconds > limit) return "slower";
    const hasVerdict = /No error has been found|is violated|were violated|Deadlock reached/.test(stdout);
    return `${hasVerdict ? "faster" : "no verdict"}, ${seconds.toFixed(1)} s`;
  } finally {
    rmSync(states, { recursive: true, force: true });
  }
}
