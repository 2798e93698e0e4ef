/** Returns an integer with commas between its thousands. `toLocaleString` would load ICU's data in each process. */
export const formatCount = (n: number): string => String(n).replace(/\B(?=(\d{3})+$)/g, ",");
