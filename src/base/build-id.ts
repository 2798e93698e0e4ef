/** Defined by `build.js`. */
declare const TALUS_BUILD: string | undefined;

/** The identity of this build: its version and a hash of its sources, as in `0.2.0+1f3a9c0b77de`. Builds of the same
 *  sources have the same identity on every machine. "unbundled" where tests import the sources. */
export const buildId: string = typeof TALUS_BUILD === "string" ? TALUS_BUILD : "unbundled";
