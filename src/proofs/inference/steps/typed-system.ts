// The transition system on which Houdini works: Init, and one step from any state that satisfies a type invariant.
import { noSpan as span } from "../../../base/span.ts";
import { assumedBy, type CandidateStates, candidateStates } from "../../induction/candidate-states.ts";
import { literal } from "../../../core/ir/build.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Expr, NamedExpr, Problem } from "../../../core/ir/ir.ts";
import type { Machine, Step } from "../../../../encodings/tla/index.ts";
import { workwatch } from "../../../runtime/index.ts";
import { type IntegerSystem, integerSystem } from "./integer-system.ts";
import { type Candidate, CandidateEncoder, candidateOf } from "./candidate-encoder.ts";

/** A problem, with the predicate that chooses its constants. */
export interface Subject {
  readonly problem: Problem;
  readonly constantInit: NamedExpr | null;
  /** Predicates whose conjuncts are encoded whatever they cost. Default: the invariants of the problem. */
  readonly needed?: readonly NamedExpr[];
}

/** A transition system whose current state ranges over a type invariant. */
export interface TypedSystem {
  readonly system: IntegerSystem;
  /** The conjuncts of the type invariant, and their conjunction. */
  readonly types: readonly Expr[];
  readonly type: Candidate;
  /** Whether the types leave a set or sequence unbounded, which was cut to a few elements. Answers then only guide a
   *  search. */
  readonly isTruncated: boolean;
  readonly encoder: CandidateEncoder;
}

/** Returns the type invariant with these conjuncts. */
export const conjunction = (items: readonly Expr[]): NamedExpr => ({
  name: "the type invariant",
  expr: items.length === 0 ? literal(true) : { kind: "and", items, span },
  span,
});

/** Returns the predicate over whose states a system ranges. */
export const assumedFor = ({ constantInit }: Subject, types: readonly Expr[]): NamedExpr =>
  assumedBy({ candidate: conjunction(types), constantInit: constantInit ?? undefined });

/** Encodes the system for the type invariant with the conjuncts `types`. Unbounded sets and sequences get up to `size`
 *  elements; with 0 they are unsupported. Throws `Unsupported`. */
export const typedSystem = (subject: Subject, types: readonly Expr[], machine: Machine, size: number): TypedSystem =>
  systemOver(subject, types, machine, candidateStates(machine, assumedFor(subject, types), size));

/** Like `typedSystem`, for states that the machine has encoded, and perhaps their step with the work that it took. */
export function systemOver(
  { problem, needed = checksOf(problem, "required", "state") }: Subject,
  types: readonly Expr[],
  machine: Machine,
  { step, holds }: CandidateStates,
  encoded?: { readonly step: Step; readonly workSeconds: number },
): TypedSystem {
  const worked = workwatch();
  const isTruncated = machine.omissions.length > 0;
  const system = integerSystem(machine, problem, step, holds, encoded?.step);
  const type = conjunction(types);
  const encoder = new CandidateEncoder(system, [type, ...needed], worked() + (encoded?.workSeconds ?? 0));
  return { system, types, type: candidateOf(system, type.expr), isTruncated, encoder };
}
