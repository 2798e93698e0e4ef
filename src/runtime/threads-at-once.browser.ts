/** The browser's replacement for threads-at-once.node.ts. There `workers` is 1 unless a page has chosen it itself. */
export const threadsAtOnce = (workers: number): number => workers;
