/** Returns an integer with commas between its thousands. `toLocaleString` would load ICU's data in each process. */
export const formatCount = (n: number): string => String(n).replace(/\B(?=(\d{3})+$)/g, ",");

/** Returns a count with its noun, which must have a regular plural: `1 clause`, `1,200 clauses`. */
export const plural = (n: number, noun: string): string => `${formatCount(n)} ${noun}${n === 1 ? "" : "s"}`;
