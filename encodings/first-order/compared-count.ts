// Encodes a comparison of a cardinality in a query with open constants. The integer term of cardinality.ts says little
// about the elements of a set of open size, so these comparisons are stated about the elements instead. Both encodings
// are exact for a finite set, and a query may mix them.
import type { Expr } from "../../src/core/ir/ir.ts";
import { cardinalityTerm, type Closure, type Naming } from "./counted-quorums.ts";
import { all, any, choose, type Formula, no, not, yes } from "./formula.ts";
import { type Lifted, type LiftedSet, notEncodable, same, within } from "./lifted.ts";
import type { FirstOrderScope, Lifter } from "./lifter.ts";
import type { Universe } from "./quorum-axioms.ts";

/** A comparison whose evaluation can fail only in the `sets` that it counts. */
export interface ComparedCount {
  holds(): Formula;
  readonly sets: readonly Closure[];
}

/** For each comparison, the one that holds with the operands swapped. */
const mirrored = { "<": ">", ">": "<", "\\leq": "\\geq", "\\geq": "\\leq", "=": "=", "#": "#" } as const;

type Comparison = keyof typeof mirrored;

const isComparison = (operator: string): operator is Comparison => operator in mirrored;

/** The largest constant for which the elements are named one by one. */
const maxNamed = 12;

/** The maximum number of disequalities that encode a bound on a cardinality. */
const maxDisequalities = 50_000;

/** Encodes a comparison that counts one finite subset: with a constant, as in `Cardinality(S) <= 1`, or with the size
 *  of a universe, as in `2 * Cardinality(votes) > N`. Returns null for any other expression. */
export function comparedCount(
  lifter: Lifter,
  e: Extract<Expr, { kind: "builtin" }>,
  scope: FirstOrderScope,
): ComparedCount | null {
  if (!lifter.hasOpenConstants || !isComparison(e.operator)) return null;
  const { open } = lifter.vocabulary;
  const sets: Closure[] = [];
  const subsets: LiftedSet[] = [];
  const universes = new Set<Universe>();
  const naming: Naming = (counted) => {
    const set = lifter.set(counted.body, counted.scope);
    const universe = open.universeOf(set);
    sets.push(counted);
    if (universe === null) subsets.push(set);
    else universes.add(universe);
    return universe === null ? "q" : "n";
  };
  const [left, right] = e.arguments.map((x) => cardinalityTerm(lifter, x, naming, scope));
  if (left === null || right === null || ![left, right].every(isInteger) || universes.size > 1) return null;
  // the count that is compared comes first
  const variable = subsets.length === 0 ? /\bn\b/ : /\bq\b/;
  const [count, bound, operator] = variable.test(left)
    ? [left, right, e.operator]
    : [right, left, mirrored[e.operator]];
  const [whole] = universes;
  const set = subsets.length === 0 && whole?.size === undefined ? whole?.set : subsets[0];
  if (subsets.length > 1 || set?.isFinite !== true) return null;
  if (/^[qn]$/.test(count) && /^\d+$/.test(bound)) {
    const isCounted = set.cover?.() !== undefined || set.bounds !== undefined || Number(bound) > maxNamed;
    return isCounted ? null : { holds: () => comparedWithConstant(set, operator, Number(bound)), sets };
  }
  const universe = whole ?? open.intervalFor(`${count} ${bound}`);
  if (universe === null || subsets.length === 0) return null;
  const ofSubset = comparedWithSize(lifter, set, universe, { count, bound, operator }, e);
  if (ofSubset === null) return null;
  // nothing is known of a set with other elements
  const holds = (): Formula => {
    const isSubset = within(set, universe.set);
    return choose(
      isSubset,
      ofSubset(),
      isSubset === yes ? no : lifter.vocabulary.auxiliaries.witness("Bool", () => yes),
    );
  };
  return { holds, sets };
}

const isInteger = (text: Formula): boolean => !/^\((and|or|not|=>|[<>=]=?) /.test(text);

/** Returns a builder of the comparison for a subset of the universe; null if it is neither a bound nor says that the
 *  subset is the whole set. */
function comparedWithSize(
  { vocabulary }: Lifter,
  set: LiftedSet,
  universe: Universe,
  { count, bound, operator }: { readonly count: Formula; readonly bound: Formula; readonly operator: Comparison },
  { span }: Expr,
): (() => Formula) | null {
  if (operator === "=" || operator === "#") {
    const { low, high } = universe.set.bounds ?? {};
    // an open integer is not negative, so it is the size of `1..N` and of `0..N-1`
    const isSize =
      /^c\d+$/.test(bound) && ((low === "1" && high === bound) || (low === "0" && high === `(- ${bound} 1)`));
    if (count !== "q" || (bound !== "n" && !isSize)) return null;
    return () => (operator === "=" ? within(universe.set, set) : not(within(universe.set, set)));
  }
  // only a lower bound on the size defines quorums; an upper bound is the negation of one
  const isLowerBound = operator === ">" || operator === "\\geq";
  const condition = `(${operator === ">" || operator === "\\leq" ? ">" : ">="} ${count} ${bound})`;
  return () => {
    const isQuorum = vocabulary.open.quorums(universe, { kind: "counted", condition, span }).has(set);
    return isLowerBound ? isQuorum : not(isQuorum);
  };
}

function comparedWithConstant(set: LiftedSet, operator: Comparison, n: number): Formula {
  // "there are `min` distinct elements", with one quantifier for each
  const atLeast = (min: number): Formula => {
    let disequalities = 0; // quadratic in `min`, and exponential for a union
    const visit = (found: readonly Lifted[]): Formula => {
      if (found.length >= min) return yes;
      return set.some((v) => {
        disequalities += found.length;
        if (disequalities > maxDisequalities) notEncodable("a cardinality is compared with too large a number");
        const isNew = found.map((other) => not(same(v, other)));
        return isNew.includes(no) ? no : all([...isNew, visit([...found, v])]);
      });
    };
    return visit([]);
  };
  const encodings: Readonly<Record<Comparison, () => Formula>> = {
    "<": () => not(atLeast(n)),
    "\\leq": () => not(atLeast(n + 1)),
    ">": () => atLeast(n + 1),
    "\\geq": () => atLeast(n),
    "=": () => all([atLeast(n), not(atLeast(n + 1))]),
    "#": () => any([not(atLeast(n)), atLeast(n + 1)]),
  };
  return encodings[operator]();
}
