import { MessageChannel } from "node:worker_threads";
import type { Problem } from "../../../src/core/ir/ir.ts";
import { runHelper } from "../../../src/engines/bfs/interpreter/threads/helper.ts";
import type { HelperThread, InvariantStart, StartHelper } from "../../../src/engines/bfs/expansion/helper-thread.ts";
import { serveWithInvariants } from "../../../src/engines/bfs/compiled/threads/serve-with-invariants.ts";
import { uncounted } from "../../../src/runtime/index.ts";

/** Starts the search's helpers in this thread, each with its own evaluator and registers. Tests use this because
 *  starting a real thread costs as much as fifty small searches. */
export function localHelpers(problem: Problem): StartHelper {
  return (start) => {
    const { port1, port2 } = new MessageChannel();
    runHelper(problem, start, port2, () => 0);
    return { port: port1, failure: new Promise(() => {}), end: async () => port1.close() };
  };
}

/** The same for the helpers of the compiled search that read the spec. Each runs a phase as soon as it is sent. */
export function localInvariantThreads(problem: Problem): (start: InvariantStart) => HelperThread {
  return (start) => {
    const { port1, port2 } = new MessageChannel();
    const served = uncounted(() => serveWithInvariants(problem, start, port2));
    port1.postMessage = (request) => void port2.emit("message", structuredClone(request));
    const end = (): Promise<void> => {
      port1.close();
      return served;
    };
    return { port: port1, failure: new Promise(() => {}), end };
  };
}
