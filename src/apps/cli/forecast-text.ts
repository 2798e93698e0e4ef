/** Formats a forecast as in `8.3M states, 2 min`. It is rough, so it gets at most two digits. */
export function forecastText({ states, seconds }: { readonly states: number; readonly seconds: number }): string {
  const count = new Intl.NumberFormat("en", { notation: "compact" }).format(states);
  const [unit, length] = seconds < 90 ? ["s", 1] : seconds < 5400 ? ["min", 60] : ["h", 3600];
  return `${count} states, ${Math.max(1, Math.round(seconds / length))} ${unit}`;
}
