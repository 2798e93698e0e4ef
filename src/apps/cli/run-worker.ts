import { withNewTables } from "../../core/value/model-value-table.ts";
import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import { runOrder } from "./run-order.ts";

// Entry of the supervised worker.
serveSupervisor(withNewTables(runOrder));
