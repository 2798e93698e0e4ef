import type { PagePlace, TracePage, WhyJson } from "../../../api/report/index.ts";
import { type Trace, unpackTrace } from "../../../core/trace/index.ts";

/** The behaviour on the screen. */
export interface Shown extends Pick<TracePage, "enabling" | "races" | "locals"> {
  readonly trace: Trace;
  readonly finding: string;
  readonly fails: boolean;
  readonly why: WhyJson | null;
  readonly places: readonly (readonly PagePlace[])[];
  readonly aliases: TracePage["aliases"];
}

export function shownOf(page: TracePage): Shown {
  const { trace, finding, fails, why, places, aliases, enabling = [], races = [], locals = [] } = page;
  return { trace: unpackTrace(trace), finding, fails, why, places, aliases, enabling, races, locals };
}

/** Whether the failure depends on a variable, or on its entry `key`. `places` are the causes in one state. */
export function contributesToFailure(
  places: readonly PagePlace[] | undefined,
  variable: number,
  key: string | null,
): boolean {
  return (places ?? []).some(
    (place) => place.variable === variable && (key === null || place.keys.length === 0 || place.keys[0] === key),
  );
}
