import type { StartHelper } from "./job.ts";

/** A page cannot wait for a thread without shared memory. */
export const startHelper: StartHelper | undefined = undefined;
