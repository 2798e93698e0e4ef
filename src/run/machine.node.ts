// What a run can use of its machine. A browser gets `machine.browser.ts` in place of this file.
import { availableParallelism, totalmem } from "node:os";

export { startExploreHelper } from "./start-explore-helper.ts";

/** Threads that can work at the same time. */
export const processors = availableParallelism;

export const machineMegabytes = (): number => totalmem() / 2 ** 20;
