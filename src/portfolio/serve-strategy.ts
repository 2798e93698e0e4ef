import { invariant } from "../base/invariant.ts";
import type { Problem } from "../core/ir/ir.ts";
import { withNewTables } from "../core/value/model-value-table.ts";
import { pose } from "../frontend/model/index.ts";
import { reviveModel } from "../frontend/model/revive-model.ts";
import type { FileHost } from "../frontend/module/loaded.ts";
import { begin } from "./run/options.ts";
import { serveTask } from "../runtime/run-in-worker.node.ts";
import type { WorkerRequest } from "./executors.ts";
import { checkStrategies } from "./strategies.ts";
import { emitEvents, type StrategyEvent } from "./strategy.ts";

/** Runs the strategy that `workerExecutor` gives this worker. `disk` is null in a browser. */
export function serveStrategy(disk: FileHost | null): void {
  serveTask<WorkerRequest, StrategyEvent>(
    withNewTables(({ name, model: copy, options }, emit, signal) =>
      emitEvents(emit, async (reporter, onPartial) => {
        const strategy =
          checkStrategies.find((row) => row.name === name) ?? (await import("./provers.ts")).proverNamed(name);
        const model = reviveModel(copy, disk);
        const problem = (): Problem => {
          const posed = pose(model).problem;
          invariant(posed !== null, "a worker has the same model as its scheduler");
          return posed;
        };
        return strategy.run({
          model,
          problem,
          options,
          run: { ...begin({ ...options, signal }), reporter },
          onPartial,
        });
      }),
    ),
  );
}
