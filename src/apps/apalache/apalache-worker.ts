import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import { runApalache } from "./run-apalache.ts";

serveSupervisor(runApalache);
