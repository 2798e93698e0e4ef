import { withNewTables } from "../core/value/model-value-table.ts";
import { reviveModel } from "../frontend/model/revive-model.ts";
import type { FileHost } from "../frontend/module/loaded.ts";
import { serveTask } from "../runtime/run-in-worker.node.ts";
import type { WorkerRequest } from "./executors.ts";
import { begin } from "./run/options.ts";
import { inPortfolio, strategies } from "./strategies.ts";
import { runStrategy, type Strategy, type StrategyEvent } from "./strategy.ts";

/** Runs the strategy that `workerExecutor` gives this worker. `disk` is null in a browser. */
export function serveStrategy(disk: FileHost | null): void {
  serveTask<WorkerRequest, StrategyEvent>(
    withNewTables(({ name, model, options }, emit, signal) => {
      const subjectOf = () => ({ model: reviveModel(model, disk), run: begin({ ...options, signal }) });
      return runStrategy(() => strategyNamed(name), subjectOf, options, emit);
    }),
  );
}

async function strategyNamed(wanted: string): Promise<Strategy> {
  const row = Object.entries(strategies).find(([name]) => name === wanted)?.[1];
  return row === undefined ? (await import("./provers.ts")).proverNamed(wanted) : inPortfolio(row);
}
