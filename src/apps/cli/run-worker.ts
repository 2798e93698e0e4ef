import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import type { Outcome } from "./outcome.ts";
import type { RunMessage, RunOrder } from "./run-messages.ts";
import { runOrder } from "./run-order.ts";

// Entry of the supervised worker.
serveSupervisor<RunOrder, RunMessage, Outcome>(runOrder);
