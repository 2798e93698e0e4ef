import type { NamedExpr } from "../../core/ir/ir.ts";
import type { Counterexample, Restriction } from "../../semantics/verdict/verdict.ts";
import type { EngineName } from "./engine-names.ts";

/** When `induct` cannot prove a conjunct ("lemma") of its candidate, it searches the reachable states for a violation.
 *  The result tells the user whether the lemma is false, or merely needs other lemmas to be inductive. */
export type LemmaTest = FalseLemma | UnrefutedLemma | UntestedLemma;

/** The lemma is false, or cannot be evaluated, at the end of a replayed behaviour from Init. */
interface FalseLemma {
  readonly status: "false";
  readonly lemma: NamedExpr;
  readonly counterexample: Counterexample;
  /** The last step may be outside an ACTION_CONSTRAINT, because the lemma is a conjunct of a safety property. */
  readonly mayLeaveConstraint?: boolean;
  /** The invariants of the model that consist of this lemma. An override can give its name to another formula. */
  readonly invariants?: readonly string[];
}

/** No violation was found. The status is "true" if the search was complete, and otherwise "unrefuted". */
export interface UnrefutedLemma {
  readonly status: "true" | "unrefuted";
  readonly lemma: NamedExpr;
  /** No behaviour of up to this many steps violates it; -1 if not even the initial states were covered. */
  readonly depth: number;
  /** The search that has covered `depth`. */
  readonly engine?: EngineName | undefined;
  /** The number of states in which it holds, from a breadth-first search or a sample. */
  readonly states: number;
  /** The number of random walks on which it holds. */
  readonly walks: number;
  /** The constraints and views that restricted the search. */
  readonly within: readonly Restriction[];
}

/** The search ended at a reachable error of the spec itself. */
interface UntestedLemma {
  readonly status: "untested";
  readonly lemma: NamedExpr;
  readonly error: Counterexample;
}

/** Returns the tests that have refuted their lemma. */
export const falseLemmas = (tests: readonly LemmaTest[] = []): readonly FalseLemma[] =>
  tests.filter((test) => test.status === "false");
