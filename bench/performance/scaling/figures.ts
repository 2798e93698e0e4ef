import { geometricMean } from "../../geometric-mean.ts";
import type { Measurement } from "./measure-talus.ts";
import type { Point } from "./replay.ts";

/** The figures of one run. Times are in seconds. */
export interface Figures {
  readonly model: string;
  readonly tool: "Talus" | "TLC";
  readonly workers: number;
  readonly depth: number;
  readonly generated: number;
  readonly processor: number;
  /** `processor` over that of the same tool with one worker. */
  readonly inflation: number | null;
  /** The serial time over the whole time of the same tool with one worker. */
  readonly serialShare: number | null;
  readonly predicted: number;
  /** Null if the machine has too few cores. */
  readonly measured: number | null;
  /** The time of the last levels: measured if possible, and otherwise predicted. */
  readonly lastLevels: number;
  readonly megabytes: number | null;
}

/** Returns the index of the point after which the last levels begin: as few as generate a quarter of all states. They
 *  stand for a long run, in which the warm-up of the threads no longer counts. */
export function startOfLastLevels(points: readonly Point[]): number {
  const total = points[points.length - 1].generated;
  const index = points.findLastIndex(({ generated }) => generated <= 0.75 * total);
  return Math.max(0, index);
}

/** `points` has two elements: the start of the last levels, and the end. `single` is the run with one worker. */
export function figuresOf(
  run: Pick<Figures, "model" | "tool" | "workers" | "depth">,
  { points: [start, end], megabytes }: Measurement,
  isReal: boolean,
  single: Figures | undefined,
): Figures {
  const clock = isReal ? "measured" : "predicted";
  return {
    ...run,
    generated: end.generated,
    processor: end.processor,
    inflation: single === undefined ? null : end.processor / single.processor,
    serialShare: single === undefined ? null : end.serial / single.predicted,
    predicted: end.predicted,
    measured: isReal ? end.measured : null,
    lastLevels: end[clock] - start[clock],
    megabytes,
  };
}

export const tableHead = `| model | depth | tool | workers | processor s | inflation | serial | predicted s | measured s | last levels, s | MB |
|---|---:|---|---:|---:|---:|---:|---:|---:|---:|---:|`;

export function tableRow(run: Figures): string {
  const serial = run.serialShare === null ? "" : `${(100 * run.serialShare).toFixed(0)} %`;
  const times = [run.predicted, run.measured, run.lastLevels].map((seconds) => seconds?.toFixed(1));
  const work = [run.processor.toFixed(1), run.inflation?.toFixed(2), serial];
  return `| ${[run.model, run.depth, run.tool, run.workers, ...work, ...times, run.megabytes].join(" | ")} |`;
}

/** Returns a line for each number of workers, with Talus's lead over TLC in the geometric mean of the models. */
export function comparisons(runs: readonly Figures[]): readonly string[] {
  const pairs = runs.flatMap((tlc) => {
    const talus = runs.find((run) => run.tool === "Talus" && run.model === tlc.model && run.workers === tlc.workers);
    return tlc.tool === "TLC" && talus !== undefined ? [{ tlc, talus }] : [];
  });
  return [...new Set(pairs.map(({ tlc }) => tlc.workers))].map((workers) => {
    const own = pairs.filter(({ tlc }) => tlc.workers === workers);
    const lead = (time: (run: Figures) => number): string => {
      const ratios = own.map(({ tlc, talus }) => time(tlc) / time(talus));
      const mean = geometricMean(ratios);
      return `${mean.toFixed(2)} (at least ${Math.min(...ratios).toFixed(2)})`;
    };
    const [whole, last] = [lead((run) => run.measured ?? run.predicted), lead((run) => run.lastLevels)];
    const method = own[0].tlc.measured === null ? "predicted" : "measured";
    return `Times as fast as TLC with --workers ${workers}, ${method}: ${whole}; on the last levels ${last}.`;
  });
}
