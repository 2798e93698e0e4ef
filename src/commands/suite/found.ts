import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { PremiseResults } from "./recorded-premises.ts";
import type { Lack } from "../../semantics/verdict/fact.ts";

/** The result of running one model. It is plain data, since it is sent between processes and cached. */
export interface Found {
  readonly verdict: FoundVerdict;
  /** The invariant or property that is violated, or the assumption that is false. */
  readonly property: string | null;
  /** The length of the counterexample. Without an error, the depth that was checked completely, or "all". */
  readonly steps: number | "all" | null;
  /** The number of distinct states; null if the search did not finish. */
  readonly states: number | null;
  /** The hidden input, such as "random values", that makes a search without an error only a sample. */
  readonly sampled?: string;
  /** Whether `states` counts up to SYMMETRY. */
  readonly symmetric?: boolean;
  /** The variables with which the VIEW was completed for that count; absent if there are none. */
  readonly addedToView?: readonly string[];
  /** The names of the actions that were taken; null if that is not known. */
  readonly actions: readonly string[] | null;
  /** The other actions that the run has not excluded either. */
  readonly undecidedActions?: readonly string[];
  /** The labels of the initial states. An entry of release 0.6.0 or earlier may list them as actions. */
  readonly initialLabels?: readonly string[];
  /** The premises on which a property or one of its conjuncts depends. */
  readonly premises?: PremiseResults;
  /** With `keepGoing`: the names of the checks that fail. */
  readonly failing?: readonly string[];
  /** With `keepGoing`, after an error: the other checks that the run has left open; absent if there are none. */
  readonly undecided?: readonly string[];
  /** The witnesses and `_POSSIBLE` predicates that were reached; absent if the model has none. */
  readonly reached?: readonly string[];
  /** The checks of the model, as lines of `checkedLines`. */
  readonly checked: readonly string[];
  /** After an error: the lines of `checked` whose checks it has kept from finishing. */
  readonly unchecked?: readonly string[];
  /** Reasons why the model holds vacuously. */
  readonly vacuous?: readonly string[];
  /** The constraints cut off every fair behaviour, which only the model's entry can accept. */
  readonly isCutOff?: boolean;
  /** Warnings about comparisons and premises that are never true. */
  readonly impossibleTests?: readonly Diagnostic[];
  /** Warnings about which PlusCal text was checked, and about names that the translation changes. */
  readonly plusCalWarnings?: readonly Diagnostic[];
  /** Warnings that Quint's own tools may give another result. */
  readonly quintWarnings?: readonly Diagnostic[];
  /** The size of a model without an error whose `states` are not known. */
  readonly reachable?: Reachable;
  /** The definitions that bound such a model, as lines of `boundLines`. */
  readonly bounds?: readonly string[];
  /** The verdict as a sentence. */
  readonly headline: string;
  /** The counterexample, or the errors of the model, as text; empty if there are none. */
  readonly text: string;
  /** Whether an unfinished run is due to a limit, or to a run that only took walks. */
  readonly isCut: boolean;
  /** The locations of actions and of lines of `checked`, by name, and of the error, under the key "". */
  readonly places: Readonly<Record<string, Place>>;
}

/** The first levels of a breadth-first search. */
export interface Reachable {
  /** Distinct states within 0, 1, 2... steps. */
  readonly within: readonly number[];
  /** Whether there are no other states. */
  readonly complete: boolean;
}

/** Returns the entry of `Found.vacuous` for a lack of behaviours. It is stored in `talus.json`. */
export const vacuityText = (lack: Lack["of"]): string => `no ${lack}`;

/** The line of `checked` for the deadlock check. */
export const deadlockLine = "CHECK_DEADLOCK TRUE";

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

/** A source location. Lines count from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
}

/** Builds the `unknown` result of a run that gave no answer. */
export function nothingFound(headline: string, isCut: boolean): Found {
  const nothing = { property: null, steps: null, states: null, actions: null, checked: [], text: "", places: {} };
  return { verdict: "unknown", ...nothing, headline, isCut };
}

/** Whether the run has no verdict, or has kept going after an error without deciding the other checks. */
export const isUnfinished = ({ verdict, undecided }: Found): boolean =>
  verdict === "unknown" || undecided !== undefined;

/** Whether a run has ended at its time or memory limit, which `partial` accepts, and not by an interruption. */
export const isLimit = (reason: string): boolean => reason === "timeout" || reason === "memory";
