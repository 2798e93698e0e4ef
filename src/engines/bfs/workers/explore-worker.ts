import { epochSeconds } from "../../../runtime/index.ts";
import { saveCode } from "../../../runtime/save-code.ts";
import { serveTasks } from "../../../runtime/worker-pool.node.ts";
import { withNewTables } from "../../../core/value/model-value-table.ts";
import type { MessagePort } from "node:worker_threads";
import { invariant } from "../../../base/invariant.ts";
import { runHelper } from "../interpreter/threads/helper.ts";
import type { HelperStart, InvariantStart } from "../expansion/helper-thread.ts";
import { type ModelCopy, pose } from "../../../frontend/model/index.ts";
import { reviveModel } from "../../../frontend/model/revive-model.ts";
import { diskHost } from "../../../frontend/model/disk-host.ts";

/** What a helper thread of `explore` is started with: the model, and its part of the search. */
export interface ExploreWorkerData {
  readonly model: ModelCopy;
  readonly start: HelperStart | InvariantStart;
  readonly port: MessagePort;
}

serveTasks<ExploreWorkerData>(
  withNewTables(({ model, start, port }) => {
    const { problem } = pose(reviveModel(model, diskHost()));
    invariant(problem !== null, "a helper reads the same model as the first thread");
    if ("memoryBytes" in start)
      return import("../compiled/threads/serve-with-invariants.ts").then(({ serveWithInvariants }) =>
        serveWithInvariants(problem, start, port),
      );
    const served = runHelper(problem, start, port, epochSeconds);
    saveCode();
    return served;
  }),
);
