import { MessageChannel } from "node:worker_threads";
import type { Problem } from "../../../src/core/ir/ir.ts";
import { runHelper } from "../../../src/engines/bfs/helper.ts";
import type { StartHelper } from "../../../src/engines/bfs/helpers.ts";

/** Helpers with their own evaluators and registers, but in this thread: a real one costs as much as fifty searches. */
export function localHelpers(problem: Problem): StartHelper {
  return (start) => {
    const { port1, port2 } = new MessageChannel();
    runHelper(problem, start, port2, () => 0);
    return { port: port1, failure: new Promise(() => {}), end: async () => port1.close() };
  };
}
