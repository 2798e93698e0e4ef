import { withNewTables } from "../../core/value/model-value-table.ts";
import type { ModelCopy } from "../../frontend/model/index.ts";
import { reviveModel } from "../../frontend/model/revive-model.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";
import { serveTask } from "../../runtime/run-in-worker.node.ts";
import { bodyOf, type Request } from "./executors.ts";
import { begin } from "../task/run.ts";
import { strategies } from "./strategies.ts";
import type { StrategyEvent } from "../task/strategy-events.ts";

/** Runs the strategy that `executorOf` gives this worker. `disk` is null in a browser. */
export function serveStrategy(disk: FileHost | null): void {
  serveTask<Pick<Request, "name" | "options"> & { readonly model: ModelCopy }, StrategyEvent>(
    withNewTables(({ name, model, options }, emit, signal = new AbortController().signal) => {
      const subjectOf = () => ({ model: reviveModel(model, disk), run: begin(options) });
      return bodyOf({ ...strategies[name], name, options }, subjectOf)(emit, signal);
    }),
  );
}
