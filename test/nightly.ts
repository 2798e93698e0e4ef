import { test } from "vitest";

/** Whether this is `npm run test:nightly`. */
export const isNightly = process.env.TALUS_NIGHTLY !== undefined;

/** A test that is too slow for each commit. */
export const nightlyTest = test.runIf(isNightly);
