// A page cannot find out how much memory there is, nor limit the heap of a worker.
export const defaultMegabytes = (): number => 2048;
export const heapOfWorker = defaultMegabytes;
export const heapForHelper = defaultMegabytes;
