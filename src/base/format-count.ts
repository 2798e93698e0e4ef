/** Returns an integer with commas between its thousands. `toLocaleString` would load ICU's data in each process. */
export const formatCount = (n: number): string => String(n).replace(/\B(?=(\d{3})+$)/g, ",");

/** Returns a count with its noun, which must have a regular plural: `1 clause`, `1,200 clauses`. */
export const plural = (n: number, noun: string): string => `${formatCount(n)} ${noun}${n === 1 ? "" : "s"}`;

/** Larger counts are reported as this one, since JSON has no infinity. */
export const maxCount = 1e300;

/** Like `formatCount`, but a count beyond the exact integers is rounded: `1.06e18`. */
export function formatLargeCount(count: number): string {
  if (count >= maxCount) return "at least 1e300";
  return Number.isSafeInteger(count) ? formatCount(count) : count.toExponential(2).replace("+", "");
}
