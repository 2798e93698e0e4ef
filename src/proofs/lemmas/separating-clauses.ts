// Finds the clauses under one quantifier prefix that hold in all tabulated states, and fail in a bad state. A valuation
// is a bit vector with the truth value of each atom, for one instance of the prefix. A clause forbids the values that a
// few atoms have in a bad valuation, so those atoms must separate it from every valuation in the truth table.
import { remember } from "../../base/remember.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { spend } from "../../runtime/index.ts";
import { clauseOf } from "../integers/mine-candidates.ts";
import type { Binder } from "../integers/scopes.ts";
import { bitOf, TruthTable } from "./truth-table.ts";
import { spread, type Vocabulary } from "./vocabulary.ts";

/** Returns an additional cost of a formula, at least 0. */
export type Penalty = (e: Expr) => number;

/** A candidate lemma with its cost, and the number of bad states that it excludes. */
export interface Scored {
  readonly cost: number;
  readonly excluded: number;
  /** Absent for a given formula. */
  readonly prefix?: Prefix;
  /** Builds the formula on demand, since most candidates are never used. */
  readonly expr: () => Expr;
}

/** A quantifier prefix with its atoms, and their valuations in the states that every lemma must admit. */
export interface Prefix extends Vocabulary {
  /** Replaced if an earlier run has filled it. */
  table: TruthTable;
  /**
   * Returns a bit mask of the atoms that may complete a clause. A clause must use each binder over a constant set;
   * otherwise a shorter quantifier prefix already yields it.
   */
  readonly lastOf: (chosen: readonly number[]) => Int32Array;
}

/** The maximum number of valuations of a bad state for which separating clauses are searched. */
const maxBadRows = 40;
/** The costs of a quantifier, and of the premise that two binders differ. A comparison costs 1. */
export const binderCost = 0.2;
const identityCost = 0.3;

const isOverConstant = ({ bound }: Binder): boolean =>
  bound !== null &&
  (bound.set.kind === "literal" || (bound.set.kind === "builtin" && bound.set.operator === "BOOLEAN"));

/** Returns the prefix of a vocabulary, with an empty truth table. */
export function prefixOf(vocabulary: Vocabulary): Prefix {
  const { binders, atoms } = vocabulary;
  // these are bit masks of binders
  const usedByOthers = binders.reduce((mask, { uses }) => mask | uses, 0);
  const overConstants = binders.reduce((mask, binder, i) => (isOverConstant(binder) ? mask | (1 << i) : mask), 0);
  const required = overConstants & ~usedByOthers;
  const atomsUsingAll = remember((missing: number) => {
    const mask = new Int32Array((atoms.length + 31) >> 5);
    for (const [i, { uses }] of atoms.entries()) if ((missing & ~uses) === 0) mask[i >> 5] |= 1 << i;
    return mask;
  });
  const lastOf: Prefix["lastOf"] = (chosen) =>
    atomsUsingAll(chosen.reduce((missing, atom) => missing & ~atoms[atom].uses, required));
  return { ...vocabulary, table: new TruthTable(atoms.length), lastOf };
}

/**
 * Returns the clauses of `size` literals that hold in the truth table, and fail for a valuation of the first bad state.
 * `bad` has the valuations of each bad state. The premise that two binders differ does not count as a literal.
 */
export function clausesOf(
  prefix: Prefix,
  bad: readonly (readonly Int32Array[])[],
  size: number,
  penalty: Penalty,
): readonly Scored[] {
  const { table, identity, memberships, exclusiveFrom, lastOf } = prefix;
  const atomCount = size - memberships;
  if (atomCount < 1) return [];
  const instances = bad.reduce((sum, rows) => sum + rows.length, 0);
  const scored = (chosen: readonly number[], row: Int32Array): Scored => {
    spend(20 + (instances >> 1));
    const agrees = (other: Int32Array): boolean => chosen.every((atom) => bitOf(other, atom) === bitOf(row, atom));
    let expr: Expr | undefined;
    return {
      prefix,
      cost: costOf(prefix, chosen, row, penalty),
      excluded: bad.filter((rows) => rows.some(agrees)).length,
      expr: () => {
        expr ??= blockingClause(prefix, chosen, row);
        return expr;
      },
    };
  };
  return spread(bad[0], maxBadRows).flatMap((row) => {
    const bindersDiffer = identity >= 0 && bitOf(row, identity) === 0;
    const withDistinctBinders = bindersDiffer ? table.separators(row, atomCount + 1, lastOf, identity) : [];
    return [...table.separators(row, atomCount, lastOf), ...withDistinctBinders]
      .filter((chosen) => chosen.filter((atom) => atom >= exclusiveFrom).length < 2)
      .map((chosen) => scored(chosen, row));
  });
}

/** Returns the cost of the clause that forbids the values of the chosen atoms in `row`. */
function costOf(prefix: Prefix, chosen: readonly number[], row: Int32Array, penalty: Penalty): number {
  const { atoms, binders, identity, memberships } = prefix;
  const atomCost = (atom: number): number => {
    if (atom === identity) return identityCost;
    const { cost, expr } = atoms[atom];
    // break a tie: "some quorum has" reads better than "every quorum has a member that lacks"
    return cost + (expr.kind === "exists" ? bitOf(row, atom) / 100 : 0);
  };
  const prefixCost = binderCost * binders.length + memberships;
  return chosen.reduce((sum, atom) => sum + atomCost(atom) + penalty(atoms[atom].expr), prefixCost);
}

/** Returns the clause that forbids the values of the chosen atoms in `row`, as an implication. */
function blockingClause({ binders, atoms }: Vocabulary, chosen: readonly number[], row: Int32Array): Expr {
  // The best conclusion is complex, and needs no `~`. So it is an atom that is false in the row, or else one whose
  // negation reads equally well.
  const fitAsConclusion = (atom: number): number => {
    const { expr, cost } = atoms[atom];
    const readsWellNegated = expr.kind === "exists" || (expr.kind === "builtin" && expr.operator === "<");
    if (readsWellNegated) return cost + 1.5;
    return bitOf(row, atom) === 0 ? cost + 2 : cost;
  };
  const ordered = chosen.toSorted((a, b) => a - b);
  const last = ordered.reduce((best, atom) => (fitAsConclusion(atom) >= fitAsConclusion(best) ? atom : best));
  const literalOf = (atom: number, truth: number): Expr => (truth === 1 ? atoms[atom].expr : atoms[atom].negated);
  const literals = ordered.filter((atom) => atom !== last).map((atom) => ({ expr: literalOf(atom, bitOf(row, atom)) }));
  return clauseOf({ binders }, { literals, conclusion: literalOf(last, 1 - bitOf(row, last)) });
}
