import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { runProcess } from "../../run-process.ts";
import { type Mark, type Point, replay } from "./replay.ts";

/** The files of a search, by their absolute paths, and an empty folder for what it writes. */
export interface Search {
  readonly spec: string;
  readonly config: string;
  readonly folder: string;
}

export interface Measurement {
  readonly points: readonly Point[];
  readonly megabytes: number | null;
}

/** A search ends at a depth, or with the first level that takes it beyond so many processor seconds. */
export type Extent = { readonly depth: number } | { readonly seconds: number };

/** Returns the cores that a prediction is for. The compiler and the collector of a single worker get one of their own. */
export const coresFor = (workers: number): number => Math.max(2, workers);

/** Runs `explore` on so many threads, whatever the number of processors. Throws if it ends without a success. */
export async function measureTalus(
  { talus, recorder }: { readonly talus: string; readonly recorder: string },
  { spec, config, folder }: Search,
  workers: number,
  extent: Extent,
): Promise<Measurement & { readonly dropsSymmetry: boolean }> {
  const log = join(folder, "marks.jsonl");
  writeFileSync(log, "");
  const env = {
    ...process.env,
    NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ""} --import ${recorder}`,
    TALUS_MARKS: log,
    TALUS_MAX_THREADS: String(coresFor(workers)),
  };
  const limit = "seconds" in extent ? extent.seconds : Infinity;
  const isLast = ({ phase, values, all }: Mark): boolean => phase === "level" && values[0] > 0 && all >= limit;
  const bound = "depth" in extent ? [`--depth=${extent.depth}`] : [];
  const { exit, isStopped, stdout, stderr, megabytes } = await runProcess(
    [process.execPath, talus, "explore", spec, `--config=${config}`, `--workers=${workers}`, ...bound, "--json"],
    {
      cwd: dirname(spec),
      env,
      isGentle: true,
      isOver: ({ cpuSeconds }) => (cpuSeconds ?? 0) >= limit && readMarks(log, "level").some(isLast),
    },
  );
  if (!isStopped && exit !== 0) throw new Error(`Talus ended with exit code ${exit}:\n${stdout}${stderr}`);
  const marks = readMarks(log);
  const points = replay(isStopped ? marks.slice(0, marks.findIndex(isLast) + 1) : marks, coresFor(workers));
  if (points.length < 2) throw new Error(`${talus} recorded no level of ${spec}`);
  return { points, megabytes, dropsSymmetry: stdout.includes('"W607"') };
}

/** Returns the marks of one phase, or all. The last line may be incomplete. */
function readMarks(path: string, phase = ""): readonly Mark[] {
  const lines = readFileSync(path, "latin1").split("\n").slice(0, -1);
  return lines.filter((line) => line.includes(phase)).map((line): Mark => JSON.parse(line));
}
