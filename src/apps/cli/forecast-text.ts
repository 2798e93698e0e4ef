/** Formats the predicted size and duration of a search, as in `8.3M states, 2 min`. A forecast is rough, so the numbers
 *  are rounded. */
export function forecastText({ states, seconds }: { readonly states: number; readonly seconds: number }): string {
  const count = new Intl.NumberFormat("en", { notation: "compact" }).format(states);
  return `${count} states, ${durationText(seconds)}`;
}

function durationText(seconds: number): string {
  if (seconds < 90) return `${Math.max(1, Math.round(seconds))} s`;
  if (seconds < 90 * 60) return `${Math.round(seconds / 60)} min`;
  return `${Math.round(seconds / 3600)} h`;
}
