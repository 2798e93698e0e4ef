// A spec may define predicates that nothing uses, and that cost far more than its step. Every candidate is optional, so
// its encoding has a budget of counted work, and one that exceeds it is dropped.
import { expressionKey } from "../../../core/ir/expression-key.ts";
import type { Expr, NamedExpr } from "../../../core/ir/ir.ts";
import { isUnsupported, type Machine, sideMachine } from "../../../../encodings/tla/index.ts";
import { holdsIn } from "../../../../encodings/unrolling/holds-in.ts";
import { workwatch } from "../../../runtime/index.ts";
import { splitConjuncts } from "../../../semantics/problem/split-conjuncts.ts";
import { FALSE, type Term, TRUE } from "../../../solver/term/term-table.ts";
import type { IntegerSystem } from "./integer-system.ts";
import { CandidateBudget } from "./candidate-budget.ts";

/** A state predicate, encoded for the initial, current and next state of a system. */
export interface Candidate {
  readonly expr: Expr;
  readonly initial: Term;
  readonly current: Term;
  readonly next: Term;
}

/** Encodes a state predicate for the three states of the system. It is TRUE for a state that cannot exist. Throws
 *  `Unsupported`. */
export function candidateOf(system: IntegerSystem, expr: Expr, machine = system.machine): Candidate {
  const [initial, current, next] = [system.initial, system.current, system.next].map(({ state, when }) =>
    when === FALSE ? TRUE : holdsIn(machine, expr, state),
  );
  return { expr, initial, current, next };
}

/** Encodes each candidate of a system once. */
export class CandidateEncoder {
  /** The keys of the expressions that have exceeded their budget. */
  readonly tooCostly = new Set<string>();
  readonly #system: IntegerSystem;
  readonly #needed: ReadonlySet<string>;
  readonly #budget: CandidateBudget;
  readonly #encoded = new Map<string, Candidate | null>();
  /** It shares the terms of the system's machine, but no memo that an overrun could spoil. */
  #side: Machine | undefined;
  #isOverrun = (): boolean => false;

  /** The `needed` predicates and their conjuncts have no budget. That of the others grows with `stepWork`. */
  constructor(system: IntegerSystem, needed: readonly NamedExpr[], stepWork: number) {
    const parts = needed.flatMap((one) => [one, ...splitConjuncts(system.machine.program, one)]);
    this.#system = system;
    this.#needed = new Set(parts.map(({ expr }) => expressionKey(expr)));
    this.#budget = new CandidateBudget(stepWork, 3);
  }

  /** Returns null if the expression is unsupported or too costly. */
  encode(expr: Expr): Candidate | null {
    const key = expressionKey(expr);
    if (!this.#encoded.has(key)) this.#encoded.set(key, this.#attempt(expr, key));
    return this.#encoded.get(key) ?? null;
  }

  #attempt(expr: Expr, key: string): Candidate | null {
    const { machine } = this.#system;
    const isNeeded = this.#needed.has(key);
    const worked = workwatch();
    this.#isOverrun = () => !isNeeded && worked() > this.#budget.seconds;
    this.#side ??= sideMachine(machine, () => this.#isOverrun() || machine.isOverdue?.() === true);
    try {
      return candidateOf(this.#system, expr, isNeeded ? machine : this.#side);
    } catch (error) {
      if (!isUnsupported(error)) throw error;
      if (!this.#isOverrun()) return null;
      this.tooCostly.add(key);
      this.#side = undefined;
      this.#budget.noteOverrun();
      return null;
    } finally {
      // a lazy value in the shared table may call the side machine later
      this.#isOverrun = () => false;
    }
  }
}
