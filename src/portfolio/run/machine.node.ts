// What a run can use of its machine. A browser gets `machine.browser.ts` in place of this file.
import { availableParallelism } from "node:os";

export { startExploreHelper } from "../../engines/bfs/start-explore-helper.ts";

/** Threads that can work at the same time. */
export const processors = availableParallelism;

export { defaultMegabytes } from "../../runtime/memory.node.ts";
