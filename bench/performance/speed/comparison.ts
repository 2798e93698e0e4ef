import type { Run } from "../../case.ts";
import { geometricMean } from "../../geometric-mean.ts";
import { median } from "../../median.ts";

/** A run of another program, or what is recorded of one. */
export type OtherRun = Partial<Run> & Pick<Run, "exit" | "cpuSeconds">;

/** Talus and one other program on one model. */
export interface Comparison {
  readonly theirs: OtherRun | null;
  readonly ours: Run;
  readonly isCounted: boolean;
  readonly isSame: boolean;
}

type Figure = "seconds" | "cpuSeconds" | "megabytes";

/** The exit codes are those of a success, a deadlock and a violation. */
export const hasVerdict = ({ exit }: OtherRun): boolean => [0, 11, 12, 13].includes(exit ?? -1);

/** Combines the rounds of one program: the median of each figure, and a run without an answer if the exit codes vary. */
export function medianRun(runs: readonly Run[]): Run {
  const of = (figure: Figure): number | null =>
    runs.some((run) => run[figure] === null) ? null : median(runs.map((run) => run[figure] ?? 0));
  const [first] = runs;
  const exit = runs.every((run) => run.exit === first.exit) ? first.exit : null;
  return { ...first, exit, seconds: of("seconds") ?? 0, cpuSeconds: of("cpuSeconds"), megabytes: of("megabytes") };
}

export function cellOf(run: OtherRun | null): string {
  if (run === null) return "";
  const { seconds, cpuSeconds, megabytes, exit } = run;
  return [
    seconds === undefined ? "recorded" : `${seconds.toFixed(1)} s`,
    ...(cpuSeconds === null ? [] : [`${cpuSeconds.toFixed(1)} cpu s`]),
    ...(megabytes == null ? [] : [`${megabytes} MB`]),
    exit === null ? "no answer" : `exit ${exit}`,
  ].join(", ");
}

/** The other program's figure over that of Talus; null if one is not known. */
function ratioOf({ theirs, ours }: Comparison, figure: Figure): number | null {
  const [other, own] = [theirs?.[figure], ours[figure]];
  return other == null || own === null ? null : other / own;
}

export function speedUpOf(row: Comparison): string {
  if (!row.isCounted) return "not counted";
  if (!row.isSame) return hasVerdict(row.ours) ? "differs" : "no verdict";
  return ratioOf(row, "seconds")?.toFixed(2) ?? `${ratioOf(row, "cpuSeconds")?.toFixed(2) ?? "?"} (cpu)`;
}

/** Summarizes the comparisons with the program `name`. A ratio above 1 is in favour of Talus. */
export function summaryOf(name: string, rows: readonly Comparison[]): string {
  const same = rows.filter(({ isSame }) => isSame);
  const ratios = (figure: Figure, title: string): readonly string[] => {
    const all = same.flatMap((row) => ratioOf(row, figure) ?? []);
    if (all.length === 0) return [];
    const [middle, mean, least] = [median(all), geometricMean(all), Math.min(...all)].map((ratio) => ratio.toFixed(2));
    return [`${title}, ${all.length} models: median ${middle}, geometric mean ${mean}, least ${least}`];
  };
  return [
    `\nTalus has a verdict on ${rows.filter(({ ours }) => hasVerdict(ours)).length} of ${rows.length} models,`,
    `and that of ${name} on ${same.length} of the ${rows.filter(({ isCounted }) => isCounted).length} that count.`,
    ...ratios("seconds", "Wall time"),
    ...ratios("cpuSeconds", "Processor time"),
    ...ratios("megabytes", "Memory"),
  ].join("\n");
}
