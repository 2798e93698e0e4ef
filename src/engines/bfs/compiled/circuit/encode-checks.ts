import { type Machine, predicate, type StateSym } from "../../../../../encodings/tla/index.ts";
import type { Check } from "../../../../core/ir/ir.ts";
import { FALSE, not, type Term, TRUE } from "../../../../solver/term/term-table.ts";

export interface EncodedChecks {
  /** A constraint is false. */
  readonly isExcluded: Term;
  /** A requirement is false, a check has no value, or a result may depend on the order of symmetric values. */
  readonly isWrong: Term;
}

/** Encodes the checks of a state, or of the step to `next`. As in TLC, the requirements also apply where a constraint
 *  is false. Throws `Unsupported` or `OrderMatters`. */
export function encodeChecks(
  machine: Machine,
  requirements: readonly Check[],
  constraints: readonly Check[],
  state: StateSym,
  next: StateSym | null,
): EncodedChecks {
  const { terms } = machine.m;
  const wrong: Term[] = [FALSE];
  let isKept = TRUE;
  for (const { expr } of constraints) {
    const { holds, fails } = predicate(machine, expr, state, next);
    wrong.push(terms.and(isKept, fails));
    isKept = terms.and(isKept, holds);
  }
  for (const { expr } of requirements) {
    const { holds, fails } = predicate(machine, expr, state, next);
    wrong.push(fails, not(holds));
  }
  return { isExcluded: not(isKept), isWrong: terms.any([...wrong, ...machine.doubts.map(({ when }) => when)]) };
}
