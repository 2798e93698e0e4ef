import { ModelValueTable, withTable } from "../../core/value/model-value-table.ts";
import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import type { Outcome } from "./outcome.ts";
import type { RunMessage, RunOrder } from "./run-messages.ts";
import { runOrder } from "./run-order.ts";

// Entry of the supervised worker.
serveSupervisor<RunOrder, RunMessage, Outcome>((order, supervisor) =>
  // a warm child must not order model values as an earlier run did
  order.kept === undefined
    ? runOrder(order, supervisor)
    : withTable(new ModelValueTable(), () => runOrder(order, supervisor)),
);
