// The entry point of the supervised process that runs `talus tlc`.
import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import { runTlc } from "./run-tlc.ts";

serveSupervisor(runTlc);
