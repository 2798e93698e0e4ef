/** The time as a timer can wait for it: at most 2^31 - 1 milliseconds, some 24 days. A longer one would end at once. */
export const timerMilliseconds = (milliseconds: number): number => Math.min(milliseconds, 2 ** 31 - 1);
