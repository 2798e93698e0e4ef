// What a run can use of its machine. A browser gets `machine.browser.ts` in place of this file.
export { startExploreHelper } from "../../engines/bfs/start-explore-helper.ts";
export { processors } from "../../base/platform.node.ts";
export { defaultMegabytes } from "../../runtime/memory.node.ts";
