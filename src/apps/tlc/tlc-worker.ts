// The entry point of the supervised process that runs `talus tlc`.
import { withNewTables } from "../../core/value/model-value-table.ts";
import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import { runTlc } from "./run-tlc.ts";

process.removeAllListeners("warning"); // Node calls its reader of jars experimental
serveSupervisor(withNewTables(runTlc));
