// The browser's replacement for `memory.node.ts`. A page can neither find out how much memory there is nor limit the
// heap of a worker, so every amount is a fixed 2 GB.
export const defaultMegabytes = (): number => 2048;
export const heapOfWorker = defaultMegabytes;
export const heapForHelper = defaultMegabytes;
export const residentHeadroom = (): number => Infinity;
export const isShortOfMemory = (): boolean => false;
