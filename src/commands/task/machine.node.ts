// The processors, memory and helper threads available to a run. Browser builds use `machine.browser.ts` instead.
export { startExploreHelper, startKernelThread } from "../../engines/bfs/workers/start-explore-helper.ts";
export { processors } from "../../base/platform.node.ts";
export { defaultMegabytes } from "../../runtime/memory.node.ts";
