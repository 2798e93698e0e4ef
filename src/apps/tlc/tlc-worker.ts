import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import { runTlc } from "./run-tlc.ts";

serveSupervisor(runTlc);
