// The entry point of the supervised process that runs `talus apalache`.
import { withNewTables } from "../../core/value/model-value-table.ts";
import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import { runApalache } from "./run-apalache.ts";

serveSupervisor(withNewTables(runApalache));
