import type { ActionCount, Counts } from "./counters.ts";

/** The mutable form of `Counts`. `taken` and `found` are indexed by the labels of one evaluator; they and `degrees` may
 *  have holes. */
export interface Tally {
  generated: number;
  distinct: number;
  cut: boolean;
  violations: number;
  readonly taken: number[];
  readonly found: number[];
  readonly degrees: number[];
  readonly possible: (number | null)[];
}

/** `possibleChecks` is the number of predicates in _POSSIBLE. */
export function emptyTally(possibleChecks: number): Tally {
  const possible = Array.from({ length: possibleChecks }, () => null);
  return { generated: 0, distinct: 0, cut: false, violations: 0, taken: [], found: [], degrees: [], possible };
}

/** Returns a copy of the tally, with the action of each label. */
export function countsOf(tally: Tally, actions: readonly Pick<ActionCount, "name" | "span">[]): Counts {
  const { generated, distinct, cut, violations, taken, found } = tally;
  return {
    generated,
    distinct,
    cut,
    violations,
    degrees: Array.from(tally.degrees, (n) => n ?? 0),
    actions: actions.map(({ name, span }, i) => ({ name, span, taken: taken[i] ?? 0, found: found[i] ?? 0 })),
    possible: [...tally.possible],
  };
}
