// The transition system on which Houdini works: Init, and one step from any state that satisfies a type invariant.
import { noSpan as span } from "../../base/span.ts";
import { assumedBy, candidateStates } from "../induction/candidate-states.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Machine } from "../../../encodings/tla/index.ts";
import { holdsIn } from "../../../encodings/unrolling/holds-in.ts";
import { FALSE, TRUE, type Term } from "../../solver/term/term-table.ts";
import { type IntegerSystem, integerSystem } from "../integers/integer-system.ts";

/** A state predicate, encoded for the initial, current and next state of a system. */
export interface Candidate {
  readonly expr: Expr;
  readonly initial: Term;
  readonly current: Term;
  readonly next: Term;
}

/** A problem, with the predicate that chooses its constants. */
export interface Subject {
  readonly problem: Problem;
  readonly constantInit: NamedExpr | null;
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
}

/** Returns the type invariant with these conjuncts. */
export const conjunction = (items: readonly Expr[]): NamedExpr => ({
  name: "the type invariant",
  expr: { kind: "and", items, span },
  span,
});

/** Encodes the system for the type invariant with the conjuncts `types`. Unbounded sets and sequences get up to `size`
 *  elements; with 0 they are unsupported. Throws `Unsupported`. */
export function typedSystem(subject: Subject, types: readonly Expr[], machine: Machine, size: number): TypedSystem {
  const candidate = conjunction(types);
  const assumed = assumedBy({ candidate, constantInit: subject.constantInit ?? undefined });
  const { step, holds } = candidateStates(machine, assumed, size);
  const isTruncated = machine.omissions.length > 0;
  const system = integerSystem(machine, subject.problem, step, holds);
  return { system, types, type: candidateOf(system, candidate.expr), isTruncated };
}

/** Encodes a state predicate for the three states of the system. It is TRUE for a state that cannot exist. Throws
 *  `Unsupported`. */
export function candidateOf(system: IntegerSystem, expr: Expr): Candidate {
  const [initial, current, next] = [system.initial, system.current, system.next].map(({ state, when }) =>
    when === FALSE ? TRUE : holdsIn(system.machine, expr, state),
  );
  return { expr, initial, current, next };
}
