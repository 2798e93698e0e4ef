import { writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { type Figure, type Peer, readFigures, writeFigures } from "./chart-figures.ts";
import { chartFile, drawChart } from "./draw-chart.ts";

/** Prints the figures. If they can replace those of the README's chart, it stores them and redraws the chart. */
export function renewChart(root: string, peer: Peer, figures: readonly Figure[]): void {
  console.log(`\n| model | ${peer} | plain check |\n|---|---:|---:|`);
  for (const { model, peerSeconds, checkSeconds } of figures)
    console.log(`| ${model} | ${peerSeconds.toFixed(1)} | ${checkSeconds?.toFixed(1) ?? "no matching verdict"} |`);
  const obstacle = obstacleOf(figures, readFigures(root, peer));
  if (obstacle === null) {
    writeFigures(root, peer, figures);
    writeFileSync(
      join(root, chartFile),
      drawChart((name) => readFigures(root, name)),
    );
  } else console.log(`\nThe chart is unchanged: ${obstacle}.`);
}

function obstacleOf(figures: readonly Figure[], stored: readonly Figure[]): string | null {
  if (availableParallelism() !== 2) return "it needs two cores, as under `taskset -c 0,1`";
  if (figures.every(({ checkSeconds }) => checkSeconds === null)) return "check has no matching verdict";
  const missing = stored.filter((old) => !figures.some(({ model }) => model === old.model)).map(({ model }) => model);
  return missing.length === 0
    ? null
    : `this run lacks ${missing.join(", ")}; remove a model from bench/performance/speed/figures to drop it`;
}
