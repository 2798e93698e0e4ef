import type { StartHelper } from "./job.ts";

/** The browser's replacement for start-helper.node.ts. There are no helper threads, because a page cannot wait for a
 *  thread without shared memory. */
export const helperStarter = (): StartHelper | undefined => undefined;
