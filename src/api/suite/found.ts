/** The result of a run of a model, as plain data: it crosses threads, and is remembered between runs. */
export interface Found {
  readonly verdict: FoundVerdict;
  /** The invariant or property that is violated, or the assumption that is false. */
  readonly property: string | null;
  /** Steps to the error; without one, those that were searched completely, or "all". */
  readonly steps: number | "all" | null;
  /** Distinct states; null where they were not counted to the end. */
  readonly states: number | null;
  /** Actions that were taken, by name; null where that is not known. */
  readonly actions: readonly string[] | null;
  /** The checks of the model, as lines of `checkedLines`. */
  readonly checked: readonly string[];
  /** Reasons why the model holds vacuously. */
  readonly vacuous?: readonly string[];
  /** The size of a model without an error whose `states` are not known. */
  readonly reachable?: Reachable;
  /** The definitions that bound such a model, as lines of `boundLines`. */
  readonly bounds?: readonly string[];
  /** A sentence for people. */
  readonly headline: string;
  /** The counterexample, or the errors of the model; empty where there are none. */
  readonly text: string;
  /** Whether a limit is the reason of an "unknown", or nothing else than walks was asked for. */
  readonly isCut: boolean;
  /** Where an action, a line of `checked`, or the error (under "") stands. */
  readonly places: Readonly<Record<string, Place>>;
}

/** The first levels of a breadth-first search. */
export interface Reachable {
  /** Distinct states within 0, 1, 2... steps. */
  readonly within: readonly number[];
  /** Whether there are no other states. */
  readonly complete: boolean;
}

/** The entries of `Found.vacuous`, by the code of the warning. They are stored in `talus.json`. */
export const vacuities = {
  W601: "no initial state",
  W602: "no initial state within the constraints",
  W606: "no fair behaviour",
} as const;

export const foundVerdicts = [
  "holds",
  "violated",
  "deadlock",
  "assumption",
  "evaluation-error",
  "error",
  "unknown",
] as const;

export type FoundVerdict = (typeof foundVerdicts)[number];

/** Lines count from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
}

/** A run that ended without an answer of its own. */
export function nothingFound(headline: string, isCut: boolean): Found {
  const nothing = { property: null, steps: null, states: null, actions: null, checked: [], text: "", places: {} };
  return { verdict: "unknown", ...nothing, headline, isCut };
}
