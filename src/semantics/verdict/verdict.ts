import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Span } from "../../base/span.ts";
import type { Trace } from "../../core/trace/trace.ts";

/** The result of a run. `depth` counts steps: a trace of 8 states has depth 7. `within`: what the run did not look
 *  beyond, and may hide errors; absent where it is known to have hidden nothing. */
export type Verdict = Success | Finding;

/** A claim that `conclude` has accepted. */
export type Success = Claim & Earned;

/** Only `conclude` gives a value this type. The mark is private, so a spread does not copy it. It has no value at run
 *  time, and the library's declarations omit it. */
export declare class Earned {
  /** @internal */
  private readonly __earned: true;
}

/** A claim that there is no error, with its scope. */
export type Claim =
  | {
      readonly kind: "holds";
      readonly depth: number;
      readonly complete: boolean;
      readonly temporal?: readonly string[];
      /** Those of `temporal` that were checked on a decision diagram. */
      readonly byDiagram?: readonly string[];
      /** The search was not exhaustive, because the spec depends on this: "random values". */
      readonly sampled?: string;
      /** Complete by a proof, so `depth` is not the diameter. */
      readonly isProved?: true;
      /** The spec has ended the search, and only its POSTCONDITION was asked. */
      readonly isExit?: true;
      /** That search was depth first. */
      readonly isDepthFirst?: true;
      readonly within?: readonly Restriction[];
      // complete: no state is left beyond the bound; temporal: the temporal properties that hold
    }
  /** `invariant`: the text of a module, or the name of the inductive invariant; `properties`: what follows from it, by
   *  name; `temporal`: properties of whole behaviours that have proofs of their own; `anySize`: `properties` also hold for
   *  other values of these constants. */
  | {
      readonly kind: "proved";
      readonly invariant: string;
      readonly properties: readonly string[];
      readonly temporal?: readonly string[];
      /** Temporal properties that hold on the complete state graph, and have no certificate. */
      readonly byStateGraph?: readonly string[];
      /** Those of `byStateGraph` for which the graph was a decision diagram. */
      readonly byDiagram?: readonly string[];
      readonly anySize?: AnySize;
      /** Present if the certificate was validated for smaller constants only: `anySize` carries it over to the model. */
      readonly restsOn?: "first-order-encoding";
      readonly within?: readonly Restriction[];
    };

/** An error, or the reason why the run is undecided. */
export type Finding =
  /** `property` is the name of an invariant or property; `conjunct` the text of the part that fails, when it has
   *  several. `queue`: the states that waited when the search was done with the last one, where a property of whole
   *  behaviours asks for them; then it is about the search, and false because of this state. Otherwise a
   *  "liveness" trace without a loop is a bad prefix: every continuation violates the property. */
  | {
      readonly kind: "violated";
      readonly of: "invariant" | "action-property" | "initial-property" | "liveness";
      readonly property: string;
      readonly conjunct: string | null;
      readonly trace: Trace;
      readonly queue?: number;
    }
  | { readonly kind: "deadlock"; readonly trace: Trace }
  /** A check without a trace has failed: an ASSUME, unless `of` names a POSTCONDITION or a witness. */
  | {
      readonly kind: "assumption";
      readonly of?: "postcondition" | "possible";
      readonly name: string;
      readonly diagnostic: Diagnostic;
    }
  /** `check`: the invariant or property that has evaluated the Assert, if one has. */
  | { readonly kind: "assert"; readonly diagnostic: Diagnostic; readonly trace: Trace; readonly check?: string }
  | {
      readonly kind: "evaluation-error";
      readonly in: "next" | "invariant" | "property";
      readonly property: string | null;
      /** The property is a goal that the user wants a witness of. */
      readonly isWitness?: true;
      readonly diagnostic: Diagnostic;
      readonly trace: Trace;
    }
  /** `otherwise`: apart from what `detail` names, there is no error in any reachable state, or in any up to `depth`. */
  | {
      readonly kind: "unknown";
      readonly depth: number;
      readonly reason: "timeout" | "memory" | "interrupted" | "incomplete";
      /** Refines "incomplete" for callers that act on it. "walks": random walks found no error. "skipped": this engine
       *  does not run the check. "formula": no engine supports a temporal formula. "bound": a witness may lie beyond
       *  the depth bound. "disk": states could not be stored. "exit": the spec ended the search. "recursion": an
       *  evaluation overflowed the call stack. "encoding" refines the other reasons: `detail` and `span` name the
       *  costliest part of the formula. So does "unconfirmed": an error was seen, but has no trace.
       *  "vacuous": the constraints cut off every fair behaviour. */
      readonly cause?:
        | "walks"
        | "skipped"
        | "formula"
        | "bound"
        | "disk"
        | "exit"
        | "recursion"
        | "encoding"
        | "unconfirmed"
        | "vacuous";
      readonly detail: string;
      readonly span?: Span;
      /** A proof needed finite domains, and a variable or a choice is unbounded. */
      readonly isUnbounded?: true;
      readonly otherwise?: "no error" | "no error up to depth";
      readonly sampled?: string;
      readonly within?: readonly Restriction[];
    }
  /** The input is wrong: a config that names nothing, an expression that cannot be evaluated at all. */
  | { readonly kind: "error"; readonly diagnostics: readonly Diagnostic[] };

export type Unknown = Extract<Verdict, { readonly kind: "unknown" }>;

/** Returns an `unknown` verdict. By default, no limit is to blame, and not even the initial states were checked. */
export function unknownVerdict(detail: string, depth = -1, reason: Unknown["reason"] = "incomplete"): Unknown {
  return { kind: "unknown", depth, reason, detail };
}

/** Adds to the `unknown` of a limit that an error was seen, in the named check if that is known. */
export function unconfirmedError(limited: Unknown, check?: string): Unknown {
  const error = check === undefined ? "an error" : `a violation of ${check}`;
  const limit = limited.reason === "incomplete" && limited.detail !== "" ? `${limited.detail}; ` : "";
  return { ...limited, cause: "unconfirmed", detail: `${limit}${error} was seen, but not confirmed by a trace` };
}

/** Whether there is no error in any reachable state. */
export const isComplete = (verdict: Verdict | null): boolean =>
  verdict?.kind === "proved" || (verdict?.kind === "holds" && verdict.complete);

export const isSuccess = (verdict: Verdict): verdict is Success =>
  verdict.kind === "holds" || verdict.kind === "proved";

/** Whether the verdict reports an error of the spec or the model. */
export const isError = (verdict: Verdict): boolean => !isSuccess(verdict) && verdict.kind !== "unknown";

/** The constants whose values do not matter to a proof. */
export interface AnySize {
  /** Sets that may have any number of elements, from one on. Empty if a set of `claim` needs more. */
  readonly sets: readonly string[];
  /** Quorums: any subsets of these that have members in common as those of the configuration do. */
  readonly quorums: readonly string[];
  /** The claim about sets of model values or strings, with its conditions. Absent if each keeps its configured size. */
  readonly claim?: SizeClaim;
  /** The integers, and the sets of them, that may change too, together with the sets of `claim`. */
  readonly integers?: IntegerClaim;
  /** Why the other constants that give a size must keep their values. */
  readonly obstacles?: readonly SizeObstacle[];
}

/** The other integers for which the safety properties of a proof, and all assumptions about them, hold. */
export interface IntegerClaim {
  /** Each of these constants may be any integer from `min` on. */
  readonly values: readonly { readonly name: string; readonly min: number }[];
  /** Each of these may be any finite set of at least `minSize` integers from `min` on that `contains` these. */
  readonly sets: readonly {
    readonly name: string;
    readonly min: number;
    readonly minSize: number;
    readonly contains: readonly number[];
  }[];
  /** The constants that keep their values. */
  readonly fixed: readonly string[];
}

/** The reason why a proof makes no claim about other sizes of some constants. */
export interface SizeObstacle {
  /** Empty if it concerns the whole proof. */
  readonly constants: readonly string[];
  /** "open": an obligation was not proved. "tied": the constant cannot change by itself. "limit": the attempt ran out of
   *  time or work, or was interrupted. */
  readonly kind: "not-inductive" | "unsupported" | "open" | "assumption" | "tied" | "limit" | "no-size" | "not-tried";
  readonly reason: string;
  /** The expression that is unsupported, or the assumption. */
  readonly span?: Span;
  /** Of "not-inductive": the value of the integer, or the number of elements of the set. */
  readonly size?: number;
  /** Of "not-inductive": the replayed states, with each value as TLA+. */
  readonly counterexample?: readonly Readonly<Record<string, string>>[];
  /** Of "open": the sizes at which the obligation has no small counterexample. */
  readonly searched?: readonly number[];
  /** Of "open", if its instances saturate: facts about a state from which it seems to fail. */
  readonly sketch?: readonly string[];
}

/** The other constants for which the safety properties of a proof, and all assumptions about the sets, hold. */
export interface SizeClaim {
  /** Each set may have any size from `minSize` on, as long as it `contains` these model values, and none of the strings
   *  in `excludes`, which are written as in TLA+. */
  readonly sets: readonly {
    readonly name: string;
    readonly minSize: number;
    readonly contains: readonly string[];
    readonly excludes?: readonly string[];
  }[];
  readonly quorums: readonly string[];
  /** The constants that keep their values. */
  readonly fixed: readonly string[];
}

/** Returns the number of sets whose size a proof leaves open. */
export const countOpenSets = (anySize: AnySize | undefined): number => anySize?.claim?.sets.length ?? 0;

/** Returns the temporal properties that hold according to a verdict, with or without a certificate. */
export function temporalOf(verdict: Verdict): readonly string[] {
  if (verdict.kind === "proved") return [...(verdict.temporal ?? []), ...(verdict.byStateGraph ?? [])];
  return verdict.kind === "holds" ? (verdict.temporal ?? []) : [];
}

/** The verdicts that come with a counterexample. */
export type Counterexample = Extract<Verdict, { readonly trace: Trace }>;

/** Whether a verdict comes with a counterexample of at least one state. */
export function isCounterexample(verdict: Verdict): verdict is Counterexample {
  return "trace" in verdict && verdict.trace.states.length > 0;
}

/** Whether a finite trace violates a temporal property whatever follows it. */
export const isBadPrefixVerdict = (verdict: Verdict): boolean =>
  verdict.kind === "violated" &&
  verdict.of === "liveness" &&
  verdict.trace.loop === undefined &&
  verdict.queue === undefined;

/** Whether the spec has ended the search with `TLCSet("exit", TRUE)`, before any error. */
export function isExitVerdict(verdict: Verdict): boolean {
  return verdict.kind === "unknown" && verdict.cause === "exit";
}

/** A section of the configuration that keeps a run from examining every state, with the name of its definition. */
export interface Restriction {
  readonly kind: "CONSTRAINT" | "ACTION_CONSTRAINT" | "VIEW";
  readonly name: string;
}

/** Returns the name of the check that an error is about; null for an error in Init or Next. */
export const failedCheck = (error: Counterexample): string | null =>
  error.kind === "deadlock" ? "no deadlock" : error.kind === "assert" ? (error.check ?? null) : error.property;
