/** The messages of the RangeErrors with which V8 rejects one huge array, string, map or integer. */
const tooLarge = /^Invalid (typed )?(array|string)( buffer)? length|allocation failed|maximum size exceeded|too big/;

/** Whether an error says that a worker's heap is full, or that V8 refused one huge allocation. */
export function isOutOfMemory(error: unknown): boolean {
  if (error instanceof RangeError && tooLarge.test(error.message)) return true;
  return error instanceof Error && "code" in error && error.code === "ERR_WORKER_OUT_OF_MEMORY";
}
