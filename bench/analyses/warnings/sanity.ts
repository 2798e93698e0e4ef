import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { shadowedArms, strayFairness } from "../../../src/analysis/sanity/index.ts";
import { describePlace } from "../../../src/core/diagnostic/index.ts";
import { evaluatedParts, reachable } from "../../../src/core/ir/reachable.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { Budget, tuning } from "../../../src/runtime/index.ts";
import { readTable } from "../../read-table.ts";
import { read } from "./models.ts";

const lists = ["bench/compatibility/survey/models.tsv", "bench/analyses/warnings/models.tsv"];

/** Prints the results of the sanity checks, with their least budget, on each listed model that has a checkout. */
export function printSanity(root: string, checkouts: string): void {
  for (const list of lists) {
    const counts = { models: 0, fair: 0, withCase: 0, seconds: 0, maxSeconds: 0 };
    for (const { repository, config: path, spec } of readTable(join(root, list))) {
      const config = join(checkouts, repository.replace("/", "+"), path);
      if (!existsSync(config)) continue;
      const model = read({ spec: join(dirname(config), spec), config });
      const { problem } = pose(model);
      if (problem?.next == null) continue;
      const { program, next, fairness, liveness } = problem;
      const isFair = fairness.length > 0 && liveness.length > 0;
      const effort = { budget: new Budget(), workSeconds: tuning.goals.min.search };
      const before = process.cpuUsage();
      for (const { span, action, steps } of isFair ? strayFairness(problem, model.sources, effort) : [])
        console.log(`W621 ${path} ${describePlace(span, model.sources)}: ${action}, after ${steps} steps`);
      for (const { span } of shadowedArms(problem, effort))
        console.log(`W622 ${path} ${describePlace(span, model.sources)}`);
      const seconds = process.cpuUsage(before).user / 1e6;
      counts.models++;
      counts.fair += Number(isFair);
      counts.withCase += Number([...reachable(next, (e) => evaluatedParts(e, program))].some((e) => e.kind === "case"));
      counts.seconds += seconds;
      counts.maxSeconds = Math.max(counts.maxSeconds, seconds);
    }
    console.log(
      `${list}: ${counts.models} models, ${counts.fair} with fairness and a temporal property, ${counts.withCase} with a CASE in Next; ` +
        `${counts.seconds.toFixed(1)} processor seconds, at most ${counts.maxSeconds.toFixed(1)} for one`,
    );
  }
}
