import type { PagePlace, TracePage, WhyJson } from "../../../commands/report/index.ts";
import { type Trace, unpackTrace } from "../../../core/trace/index.ts";

/** The behaviour on the screen: the trace of a page, unpacked, or one that the user has modified. */
export interface Shown extends Pick<TracePage, "enabling" | "races" | "faults" | "handled" | "locals" | "singles"> {
  readonly trace: Trace;
  /** The headline above the trace. */
  readonly finding: string;
  /** Whether the trace ends in an error. */
  readonly fails: boolean;
  /** The explanation of that error, if there is one. */
  readonly why: WhyJson | null;
  /** For each state, the parts of variables on which the error depends. */
  readonly places: readonly (readonly PagePlace[])[];
  /** The fields that ALIAS adds, with their value in each state. */
  readonly aliases: TracePage["aliases"];
  /** The index of the state that `withClosingStep` has appended. */
  readonly closing?: number;
}

/** Appends the step that closes a lasso's loop, so that it can be selected like any other. It leads to a copy of the
 *  loop's first state. */
export function withClosingStep(shown: Shown): Shown {
  const { states, loop, back = null } = shown.trace;
  if (loop === undefined || loop === states.length - 1) return shown;
  const trace = { ...shown.trace, states: [...states, { values: states[loop].values, action: back }] };
  return { ...shown, trace, closing: states.length };
}

/** Returns the index of the state that a step leads to: the closing step leads back into the loop. */
export const stateAfter = ({ trace, closing }: Shown, step: number): number =>
  step === closing ? (trace.loop ?? step) : step;

export function shownOf(page: TracePage): Shown {
  const {
    trace,
    finding,
    fails,
    why,
    places,
    aliases,
    enabling = [],
    races = [],
    faults = [],
    handled = [],
    locals = [],
    singles = {},
  } = page;
  return {
    trace: unpackTrace(trace),
    finding,
    fails,
    why,
    places,
    aliases,
    enabling,
    races,
    faults,
    handled,
    locals,
    singles,
  };
}

/** Returns the keys below `key` of the parts of a variable that the violated check reads in the last state. */
export function violatingParts(
  { places, trace, why }: Shown,
  state: number,
  variable: number,
  key: string | null,
): readonly (readonly string[])[] {
  // a refinement, a deadlock and a lasso depend on most of the state
  if (why?.kind !== "property" || why.refinement !== undefined || state !== trace.states.length - 1) return [];
  const read = (places[state] ?? []).filter((place) => contributesToFailure([place], variable, key));
  return read.map(({ keys }) => (key === null ? keys : keys.slice(1)));
}

/** Whether the failure depends on a variable, or on its entry `key`. `places` are the causes in one state. */
export function contributesToFailure(
  places: readonly PagePlace[] | undefined,
  variable: number,
  key: string | null,
): boolean {
  // a place without keys is the whole variable
  const coversKey = ({ keys }: PagePlace): boolean => key === null || keys.length === 0 || keys[0] === key;
  return (places ?? []).some((place) => place.variable === variable && coversKey(place));
}
