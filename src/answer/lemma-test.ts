import type { NamedExpr } from "../core/ir/ir.ts";
import type { Restriction } from "../eval/verdict/restriction.ts";
import type { Counterexample } from "../eval/verdict/verdict.ts";

/** The result of testing a conjunct with a failed obligation on reachable states. */
export type LemmaTest = {
  readonly lemma: NamedExpr;
} & /** It is false, or cannot be evaluated, at the end of a replayed behaviour from Init. */
(
  | { readonly status: "false"; readonly counterexample: Counterexample }
  /** "true": a complete search found no violation. Otherwise there is none within `depth` steps (-1: not even the
   *  initial states were covered), in the `states` of a breadth-first search, or on the `walks`. */
  | {
      readonly status: "true" | "unrefuted";
      readonly depth: number;
      readonly states: number;
      readonly walks: number;
      readonly within: readonly Restriction[];
    }
  /** The search ended at a reachable error of the spec itself. */
  | { readonly status: "untested"; readonly error: Counterexample }
);

/** Returns the tests that have refuted their lemma. */
export const falseLemmas = (tests: readonly LemmaTest[] = []): readonly Extract<LemmaTest, { status: "false" }>[] =>
  tests.filter((test) => test.status === "false");
