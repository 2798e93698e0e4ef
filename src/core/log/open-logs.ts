import { isObject, type Json } from "./json.ts";
import type { LogLine } from "./log-line.ts";

/** The logs whose next line may be the next of all, as indices: `taken` lines of each are gone, and no line that is left
 *  in another log is before it by its clock. Empty when no line is left. */
export function openLogs(logs: readonly (readonly LogLine[])[], taken: readonly number[]): readonly number[] {
  // clocks grow within a log, so the first one that is left decides
  const clocks = logs.map((log, i) => {
    for (let at = taken[i]; at < log.length; at++) if (log[at].clock !== null) return log[at].clock;
    return null;
  });
  return logs.flatMap((log, i) => {
    const next = log.at(taken[i]);
    return next === undefined || clocks.some((clock, j) => i !== j && isBefore(clock, next.clock)) ? [] : [i];
  });
}

/** Whether one clock is before another: the smaller number; of vector clocks the one that is nowhere greater. */
function isBefore(a: Json, b: Json): boolean {
  if (typeof a === "number" && typeof b === "number") return a < b;
  if (!isObject(a) || !isObject(b)) return false;
  const at = (clock: { readonly [key: string]: Json }, key: string): number => Number(clock[key] ?? 0);
  const keys = [...new Set([...Object.keys(a), ...Object.keys(b)])];
  return keys.every((key) => at(a, key) <= at(b, key)) && keys.some((key) => at(a, key) < at(b, key));
}
