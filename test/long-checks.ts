/** Whether the fuzzers run many more cases than in CI. No test may depend on it for running at all. */
export const isLong = process.env.TALUS_LONG !== undefined;

/** The seed of all fuzzers. It is fixed by default, so that a change fails only by its own fault. */
export const seed = Number(process.env.TALUS_SEED ?? 1);
