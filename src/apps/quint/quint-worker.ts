// The entry point of the supervised process that runs `talus quint verify`.
import { withNewTables } from "../../core/value/model-value-table.ts";
import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import { runVerify } from "./run-verify.ts";

serveSupervisor(withNewTables(runVerify));
