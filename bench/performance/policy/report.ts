import type { PolicyModel } from "./models.ts";
import type { Recording } from "./recording.ts";
import { type Replayed, scoreOf } from "./replay.ts";

export type Recorded = readonly { readonly model: PolicyModel; readonly recording: Recording }[];

export const cell = ({ winner, seconds }: Replayed): string => `${winner ?? "undecided"}, ${seconds.toFixed(1)} s`;

/** Prints how much longer these runs of `check` take than their best engines. */
export function printScore(title: string, runs: Parameters<typeof scoreOf>[0]): void {
  const { mean, worst, meanOfAll, lost } = scoreOf(runs);
  const [slow, most, all] = [mean, worst, meanOfAll].map((ratio) => ratio.toFixed(2));
  console.log(
    `\n${title} over the best engine: ${slow}, at most ${most}, where that needs over 3 s; ${all} on all. Lost: ${lost}.`,
  );
}
