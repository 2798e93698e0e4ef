// The entry point of the supervised process that runs `talus apalache`.
import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import { runApalache } from "./run-apalache.ts";

serveSupervisor(runApalache);
