// A helper thread of the compiled search that needs no spec.
import type { MessagePort } from "node:worker_threads";
import { serveTasks } from "../../../../runtime/worker-pool.node.ts";
import { servePhases } from "./serve-phases.ts";

serveTasks<{ readonly port: MessagePort }>(({ port }) => servePhases(port));
