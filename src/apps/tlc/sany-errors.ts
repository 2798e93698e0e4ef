import { diskHost } from "../../frontend/model/disk-host.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { sanyReport } from "./tool-locations.ts";

/** Reads a spec that `talus parse` has rejected, and returns its errors in SANY's layout. */
export function sanyErrorsOf(request: ModelRequest): string {
  return sanyReport(readModel(request, diskHost()), false);
}
