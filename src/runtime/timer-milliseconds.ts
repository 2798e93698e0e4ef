/**
 * Clamps a delay to the maximum of a timer: 2^31 - 1 milliseconds, about 24 days. A longer timer would fire at once.
 */
export const timerMilliseconds = (milliseconds: number): number => Math.min(milliseconds, 2 ** 31 - 1);
