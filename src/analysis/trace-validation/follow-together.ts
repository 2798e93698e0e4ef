import { type LogLine, openLogs } from "../../core/log/index.ts";
import { StateMap } from "../../core/value/state-map.ts";
import type { Value } from "../../core/value/index.ts";
import type { Follower, LineAnswer, Place } from "./follower.ts";

/** How far several logs were followed. */
export interface Together {
  readonly lines: number;
  /** Of the line after those; "accepted" where there is none, null where the search was stopped. */
  readonly answer: LineAnswer | null;
}

/** A line to take next. */
interface Attempt {
  /** Lines that were taken of each log. */
  readonly taken: readonly number[];
  readonly place: Place;
  /** The log that has the line. */
  readonly log: number;
}

/** Where most lines fit, and the lines that do not fit there. */
interface Furthest {
  readonly lines: number;
  readonly place: Place;
  readonly refused: readonly LogLine[];
}

/** Follows logs whose lines may have happened in any order that their clocks allow: depth first, in the order of the logs, each
 *  state once for the same lines. The follower ends where most lines fit. `pause` is called with their number before each
 *  line, and says whether to stop; then the answer is null. */
export async function followTogether(
  follower: Follower,
  logs: readonly (readonly LogLine[])[],
  pause: (lines: number) => Promise<boolean>,
): Promise<Together> {
  const all = sumOf(logs.map(({ length }) => length));
  if (all === 0) return { lines: 0, answer: { kind: "accepted" } };
  const seen = new Map<string, StateMap<true>>();
  const open: Attempt[] = [];
  const goOn = (taken: readonly number[]): void => {
    const { place } = follower;
    for (const log of [...openLogs(logs, taken)].reverse()) open.push({ taken, place, log });
  };
  let furthest: Furthest = { lines: 0, place: follower.place, refused: [] };
  let unsure: LineAnswer | null = null;
  goOn(logs.map(() => 0));
  for (let attempt = open.pop(); attempt !== undefined; attempt = open.pop()) {
    if (await pause(furthest.lines)) return { lines: furthest.lines, answer: null };
    const { taken, place, log } = attempt;
    const line = logs[log][taken[log]];
    const lines = sumOf(taken);
    follower.returnTo(place);
    const answer = follower.takes(line);
    if (answer.kind === "refused") {
      if (lines > furthest.lines || furthest.refused.length === 0) furthest = { lines, place, refused: [line] };
      else if (place === furthest.place) furthest = { ...furthest, refused: [...furthest.refused, line] };
    } else if (answer.kind !== "accepted") unsure ??= answer;
    else {
      const after = taken.map((count, i) => (i === log ? count + 1 : count));
      if (lines + 1 === all) return { lines: lines + 1, answer };
      const known = seen.get(after.join()) ?? new StateMap<true>();
      seen.set(after.join(), known);
      if (follower.keep((values) => isNew(known, values))) goOn(after);
    }
  }
  follower.returnTo(furthest.place);
  return { lines: furthest.lines, answer: unsure ?? reasonOf(follower, furthest.refused) };
}

/** Why none of the lines can be next. One whose step is possible, with other values, says more than one that waits for the
 *  others. */
function reasonOf(follower: Follower, lines: readonly LogLine[]): LineAnswer {
  const answers = lines.map((line) => follower.accepts(line));
  return answers.find((a) => a.kind === "refused" && a.refusal.reason.kind === "values") ?? answers[0];
}

function isNew(known: StateMap<true>, values: readonly Value[]): boolean {
  if (known.get(values) !== undefined) return false;
  known.set(values, true);
  return true;
}

function sumOf(counts: readonly number[]): number {
  return counts.reduce((sum, count) => sum + count, 0);
}
