import type { NamedExpr } from "../core/ir/ir.ts";
import type { Counterexample, Restriction } from "../eval/verdict/verdict.ts";
import type { EngineName } from "./engine-names.ts";

/** The result of testing a conjunct with a failed obligation on reachable states. */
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

/** "true": a complete search found no violation. Otherwise there is none within `depth` steps (-1: not even the initial
 *  states were covered), in the `states` of a breadth-first search or a sample, or on the `walks`. */
export interface UnrefutedLemma {
  readonly status: "true" | "unrefuted";
  readonly lemma: NamedExpr;
  readonly depth: number;
  /** The search that has covered `depth`. */
  readonly engine?: EngineName | undefined;
  readonly states: number;
  readonly walks: number;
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
