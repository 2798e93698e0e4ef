import type { Exchange } from "../../../../../encodings/tla/index.ts";
import type { Span } from "../../../../base/span.ts";
import type { Check, Expr, Problem } from "../../../../core/ir/ir.ts";
import type { Swaps } from "../../../shared/symmetry/twins.ts";
import type { AtomPlan, Group } from "../../liveness/atom-plan.ts";
import type { FeatureHash } from "../feature-hash.ts";
import type { Features, Row } from "../features.ts";

export interface CircuitRequest {
  /** With the checks that are still evaluated. */
  readonly problem: Problem & { readonly next: Expr };
  /** Further state predicates that trap where they fail, and the function that gives one up; see NOTE(watch). */
  readonly watched: readonly Check[];
  readonly unwatch: (check: Check) => void;
  readonly features: Features;
  readonly hash: FeatureHash;
  /** Null unless the search builds a state graph. */
  readonly atoms: AtomPlan | null;
  /** The values that the search's symmetry reduction permutes. */
  readonly exchanges: readonly Exchange[];
  /** Null unless NOTE(twins) applies. */
  readonly swaps: Swaps | null;
  /** Whether the explicit evaluator has met a choice among those values in the definition with this index. */
  readonly hasDependedOnOrder: (definition: number) => boolean;
  /** Whether an EXCEPT has yet to warn of a key outside the domain. */
  readonly mayWarn: (except: Span) => boolean;
  /** Only the values that these states need are encoded; and only the branches that they take, unless `hasAllBranches`. */
  readonly sample: readonly Row[];
  readonly hasAllBranches: boolean;
  /** A uniform sample of the states that the last circuit has trapped. */
  readonly trapped: readonly Row[];
  readonly maxTerms: number;
  /** The invariants and the groups of atoms that the circuit leaves to the explicit evaluator. Encoding adds to them. */
  readonly interpreted: Set<Check>;
  readonly undecided: Set<Group>;
}

/** The progress of an encoding, in instances of actions. */
export interface Instances {
  readonly done: number;
  readonly left: number;
}

export const noInstances: Instances = { done: 0, left: 0 };
