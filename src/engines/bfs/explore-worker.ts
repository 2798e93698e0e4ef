import { epochSeconds } from "../../runtime/index.ts";
import { type MessagePort, parentPort, workerData } from "node:worker_threads";
import { invariant } from "../../base/invariant.ts";
import { runHelper } from "./helper.ts";
import type { HelperStart } from "./helper-protocol.ts";
import { type ModelCopy, pose } from "../../frontend/model/index.ts";
import { reviveModel } from "../../frontend/model/revive-model.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";

/** What a helper thread of `explore` is started with: the model, and its part of the search. */
export interface ExploreWorkerData {
  readonly model: ModelCopy;
  readonly start: HelperStart;
  readonly port: MessagePort;
}

invariant(parentPort !== null, "this is the entry of a thread");
const { model, start, port } = workerData as ExploreWorkerData; // written by start-explore-helper.ts
const { problem } = pose(reviveModel(model, diskHost()));
invariant(problem !== null, "a helper reads the same model as the first thread");
runHelper(problem, start, port, epochSeconds);
