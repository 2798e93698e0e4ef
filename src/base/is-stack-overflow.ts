/** Whether JavaScript threw this because a recursion went too deep. */
export const isStackOverflow = (error: unknown): boolean =>
  error instanceof RangeError && /call stack/.test(error.message);
