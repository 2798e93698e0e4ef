import type { NamedExpr } from "../../core/ir/ir.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import type { Failure } from "../../../encodings/tla/context.ts";
import { type Machine, predicate, type StateSym } from "../../../encodings/tla/index.ts";
import { isLimit } from "../../../encodings/tla/unwinding.ts";
import { disjuncts } from "../../solver/term/disjuncts.ts";
import { FALSE, not, type Term, type TermTable, TRUE } from "../../solver/term/term-table.ts";
import { isInfinite } from "./candidate-states.ts";
import type { Claim } from "./decide.ts";
import { withGreatestWitness } from "./greatest-witness.ts";

/** The conditions under which one conjunct of a predicate does not hold in a state. A conjunct that enumerates an
 *  infinite set may be either true or false. */
export interface Broken {
  readonly conjunct: NamedExpr;
  /** The condition that it is the first conjunct to fail with an evaluation error, or that its value is unknown. */
  readonly wrong: Term;
  /** The condition that it cannot be evaluated, regardless of the earlier conjuncts. */
  readonly error: Term;
  /** With `error`, it covers every state in which the conjunct does not evaluate to TRUE. */
  readonly untrue: Term;
  /** The conjuncts before it. */
  readonly preceding: readonly NamedExpr[];
  /** The failures that are only limits of the evaluator. A model that meets one is not a counterexample. */
  readonly doubts: readonly Failure[];
  /** The condition that it evaluates to FALSE. */
  readonly false: Term;
  /** A case split of the violation. For example, \A x \in S : P(x) has a case for each element. */
  readonly cases: Split;
}

export type Split = Claim["splits"][number];

/** The maximum number of parts in one split of an obligation. */
const maxParts = 200;

/** Whether the failure is a limit of the evaluator. */
export const isDoubt = (failure: Failure): boolean => isInfinite(failure) || isLimit(failure);

/** Encodes each conjunct of a predicate separately, so that all conjuncts that fail in the state can be found. */
export function brokenConjuncts(machine: Machine, candidate: NamedExpr, state: StateSym): readonly Broken[] {
  const { terms } = machine.m;
  let earlierHold: Term = TRUE;
  const earlierUnknowns: Failure[] = [];
  return splitConjuncts(machine.program, candidate).map((written, i, all) => {
    const conjunct = { ...written, expr: withGreatestWitness(machine.program, written.expr) };
    const { holds, fails, failures } = predicate(machine, conjunct.expr, state, null);
    const infinite = failures.filter(isInfinite);
    const isUnknown = terms.any(infinite.map(({ guard }) => guard));
    const wrong = terms.or(terms.and(fails, earlierHold), isUnknown);
    // an error counts only if it is certain that evaluation reaches this conjunct
    const unreached = earlierUnknowns.map((f) => ({ ...f, guard: terms.and(f.guard, fails) }));
    earlierHold = terms.all([earlierHold, terms.or(holds, isUnknown), terms.or(not(fails), isUnknown)]);
    earlierUnknowns.push(...infinite);
    // the greatest witness may fail where the written conjunct is only false
    const ownDoubts = conjunct.expr === written.expr ? failures.filter(isDoubt) : failures;
    return {
      conjunct,
      wrong,
      error: fails,
      untrue: not(holds),
      preceding: all.slice(0, i),
      doubts: [...ownDoubts, ...unreached.filter(({ guard }) => guard !== FALSE)],
      false: terms.and(not(holds), not(fails)),
      cases: [[wrong], ...grouped(terms, disjuncts(terms, not(holds))).map((t) => [t, not(fails)])],
    };
  });
}

/** Encodes the initial condition of a property in `state`, or its action on the step to `next`. */
export function brokenProperty(machine: Machine, conjunct: NamedExpr, state: StateSym, next: StateSym | null): Broken {
  const { terms } = machine.m;
  const { holds, fails, failures } = predicate(machine, conjunct.expr, state, next);
  const wrong = terms.any([fails, ...failures.filter(isInfinite).map(({ guard }) => guard)]);
  return {
    ...{ conjunct, wrong, error: fails, untrue: not(holds), preceding: [], cases: [] },
    doubts: failures.filter(isDoubt),
    false: terms.and(not(holds), not(fails)),
  };
}

/** Groups the terms into at most `maxParts` disjunctions. Returns them unchanged if they are that few. */
export function grouped(table: TermTable, terms: readonly Term[]): readonly Term[] {
  const size = Math.ceil(terms.length / maxParts);
  if (size <= 1) return terms;
  return Array.from({ length: Math.ceil(terms.length / size) }, (_, i) =>
    table.any(terms.slice(i * size, (i + 1) * size)),
  );
}
