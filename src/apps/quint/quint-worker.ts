// The entry point of the supervised process that runs `talus quint verify`, or `quint run --mbt` for Quint Connect.
import { withNewTables } from "../../core/value/model-value-table.ts";
import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import type { VerifyRequest } from "./arguments.ts";
import type { MbtRequest } from "./mbt-arguments.ts";
import { runVerify } from "./run-verify.ts";

async function run(request: VerifyRequest | MbtRequest, supervisor: Parameters<typeof runVerify>[1]): Promise<unknown> {
  if ("backend" in request) return runVerify(request, supervisor);
  return (await import("./run-mbt.ts")).runMbt(request, supervisor.signal);
}

serveSupervisor(withNewTables(run));
