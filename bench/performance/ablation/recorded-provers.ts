import { join } from "node:path";
import type { ProverName } from "../../../src/commands/answer/engine-names.ts";
import { readTable } from "../../read-table.ts";
import { bestOf, type Pair, type Run } from "./compare-runs.ts";

/** Returns the best recorded run of each model of `bench provers`, among all provers and among all but this one. */
export function recordedPairs(root: string, prover: ProverName): readonly Pair[] {
  const recordings = readTable(join(root, "bench/proofs/provers/recordings.tsv"));
  const runOf = ({ verdict, work, characters }: (typeof recordings)[number]): Run =>
    verdict === "proved"
      ? { outcome: "no error", work: Number(work), size: Number(characters) || undefined }
      : { outcome: "undecided", work: Number(work) };
  return [...Map.groupBy(recordings, ({ model }) => model)].map(([model, rows]) => ({
    model: model.replace(/.*\//, ""),
    on: bestOf(rows.map(runOf)),
    off: bestOf(rows.filter(({ strategy }) => strategy !== prover).map(runOf)),
  }));
}
