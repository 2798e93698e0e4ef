// Guesses invariants from sampled states, as candidates for Houdini. Each has the form `\A binders : premise =>
// conclusion`. A scope is such a quantifier prefix, and its rows are its instances in the samples (`scopes.ts`). A
// literal carries a bit vector of the rows in which it is true, so an implication is tested by comparing bits.
import type { Expr } from "../../../../core/ir/ir.ts";
import { expressionKey } from "../../../../core/ir/expression-key.ts";
import { bind, call, chain, implication } from "../../../../core/ir/build.ts";
import { spend } from "../../../../runtime/index.ts";
import type { Glossary } from "../../types/glossary.ts";
import { comparison, nullSpace } from "./linear.ts";
import { type Column, columnsOf, comparisonChains, finiteLiterals, type Literal, rowsWhere } from "./literals.ts";
import { type Row, type QuantifierScope, scopesOf } from "./scopes.ts";
import type { StateType } from "../../../../frontend/types/state-type.ts";

/** A state predicate of the spec. */
export interface Stated {
  readonly expr: Expr;
  readonly holdsIn: (state: Row) => boolean;
}

/** A conjunction of tests on finite operands. `weaker` has the conjunctions with one literal less. */
interface Premise extends Pick<Literal, "uses" | "rows"> {
  readonly literals: readonly Literal[];
  readonly weaker: readonly Premise[];
}

/** Larger coefficients are an accident of too few states, unless the spec has them. */
const maxCoefficient = 100n;
/** Products are formed only if there are at most this many columns. */
const maxFactors = 6;
const maxGuards = 40;

/**
 * Returns the strongest instances of the templates that hold in all the states, simplest first (compare Daikon; Ernst
 * et al., 2001). If one more state refutes a candidate, the next call returns weaker ones in its place. `maxPremises`
 * limits the number of literals to the left of `=>`.
 */
export function mineCandidates(
  types: readonly StateType[],
  states: readonly Row[],
  stated: readonly Stated[],
  glossary: Glossary,
  maxPremises: number,
): readonly Expr[] {
  const found = scopesOf(types, states, glossary).flatMap((scope) => {
    const statedLiterals = (scope.binders.length === 0 ? stated : []).map(({ expr, holdsIn }) => ({
      expr,
      uses: 0,
      rows: rowsWhere(scope, holdsIn),
    }));
    return clausesIn(scope, statedLiterals, glossary, maxPremises).map((clause) => ({
      expr: clauseOf(scope, clause),
      size: 2 * clause.literals.length + scope.binders.length,
    }));
  });
  return [...new Map(found.sort((a, b) => a.size - b.size).map(({ expr }) => [expressionKey(expr), expr])).values()];
}

interface Clause {
  readonly literals: readonly Pick<Literal, "expr">[];
  readonly conclusion: Expr;
}

/** Whether `b` is true in all rows in which `a` is. */
function implies(a: Pick<Literal, "rows">, b: Pick<Literal, "rows">): boolean {
  spend(1);
  return a.rows.every((word, i) => (word & ~b.rows[i]) === 0);
}

/** Returns the clauses over one scope that hold in all its rows. For each premise, these are the strongest literal of
 *  each chain and the linear equalities, unless a weaker premise already has them. Each clause uses every binder. */
function clausesIn(
  scope: QuantifierScope,
  stated: readonly Literal[],
  glossary: Glossary,
  maxPremises: number,
): readonly Clause[] {
  if (scope.rows.length === 0) return [];
  const allBinders = 2 ** scope.binders.length - 1;
  const finite = finiteLiterals(scope, glossary).slice(0, maxGuards);
  const columns = columnsOf(scope);
  const chains = [...stated.map((literal) => [literal]), ...comparisonChains(scope, columns, glossary)];
  const keys = scope.operands.filter((o) => o.isKey === true).map((o) => o.expr);
  const [keysEqual, keysDiffer] = [call("=", ...keys), call("#", ...keys)].map(expressionKey);
  const distinctKeys = finite.find(({ expr }) => expressionKey(expr) === keysDiffer);
  const guards = finite.filter(({ expr }) => expressionKey(expr) !== keysEqual);
  const equalities = new Map<Premise, readonly Pick<Literal, "expr" | "uses">[]>();
  return premisesOf(scope, guards, distinctKeys, maxPremises).flatMap((premise) => {
    const { literals, weaker, uses } = premise;
    const isUnguarded = literals.length === 0;
    // A clause of finite literals is written once, with the last as its conclusion. Each test is followed by its
    // negation, so `| 1` gives the end of that pair.
    const lastInPremise = Math.max(-1, ...literals.map((l) => finite.indexOf(l) | 1));
    const laterLiterals = finite.slice(lastInPremise + 1).map((l) => [l]);
    const strongest = [...chains, ...laterLiterals]
      .flatMap((chain) => chain.find((l) => (isUnguarded || l.isUnguarded !== true) && implies(premise, l)) ?? [])
      .filter((l) => !weaker.some((other) => implies(other, l)));
    const products = isUnguarded && glossary.isNonlinear ? productsOf(columns) : [];
    const linear = literals.length > 1 ? [] : equalitiesUnder(premise, scope, [...columns, ...products], glossary);
    equalities.set(premise, linear);
    const inherited = weaker.flatMap((other) => equalities.get(other) ?? []).map(({ expr }) => expressionKey(expr));
    return [...linear.filter(({ expr }) => !inherited.includes(expressionKey(expr))), ...strongest]
      .filter((l) => (l.uses | uses) === allBinders)
      .map(({ expr }) => ({ literals, conclusion: expr }));
  });
}

/**
 * Returns the conjunctions of up to `max` guards, weakest first. Each is true in some row, and each of its literals
 * excludes some row. The guard `distinctKeys`, as in `p # q`, does not count towards `max`.
 */
function premisesOf(
  scope: QuantifierScope,
  guards: readonly Literal[],
  distinctKeys: Literal | undefined,
  max: number,
): readonly Premise[] {
  const ordered = [...guards.filter((g) => g === distinctKeys), ...guards.filter((g) => g !== distinctKeys)];
  const keyOf = (literals: readonly Literal[]): string => literals.map(({ expr }) => expressionKey(expr)).join("\n");
  const found = new Map<string, Premise>([
    ["", { literals: [], weaker: [], uses: 0, rows: rowsWhere(scope, () => true) }],
  ]);
  // the loop also visits the premises that it adds
  for (const premise of found.values()) {
    if (premise.literals.filter((l) => l !== distinctKeys).length >= max) continue;
    for (const guard of ordered.slice(ordered.findLastIndex((g) => premise.literals.includes(g)) + 1)) {
      const literals = [...premise.literals, guard];
      const rows = premise.rows.map((word, i) => word & guard.rows[i]);
      const weaker = literals.flatMap((_, i) => found.get(keyOf(literals.toSpliced(i, 1))) ?? []);
      const isSatisfiable = rows.some((word) => word !== 0);
      if (weaker.length < literals.length || !isSatisfiable || weaker.some((w) => implies(w, { rows }))) continue;
      found.set(keyOf(literals), { literals, weaker, rows, uses: premise.uses | guard.uses });
    }
  }
  return [...found.values()];
}

/** Returns the pairwise products of the columns, including squares; none if there are too many columns. */
function productsOf(columns: readonly Column[]): readonly Column[] {
  return (columns.length > maxFactors ? [] : columns).flatMap((a, k) =>
    columns.slice(k).map((b) => ({
      expr: chain("*", [a.expr, b.expr]),
      uses: a.uses | b.uses,
      values: a.values.map((n, i) => n * b.values[i]),
    })),
  );
}

/** Returns the linear equalities among the columns that hold in all rows of the premise. */
function equalitiesUnder(
  { rows }: Premise,
  scope: QuantifierScope,
  columns: readonly Column[],
  { numbers }: Glossary,
): readonly Pick<Literal, "expr" | "uses">[] {
  const terms = [{ expr: null, uses: 0, values: scope.rows.map(() => 1n) }, ...columns];
  const chosen = [...scope.rows.keys()].filter((i) => (rows[i >> 5] >> i) & 1);
  const isPlausible = (c: bigint): boolean => c * c <= maxCoefficient ** 2n || numbers.has(c) || numbers.has(-c);
  return nullSpace(
    terms.map(({ values }) => values),
    chosen.reverse(),
  )
    .filter((vector) => vector.slice(1).every(isPlausible))
    .map((vector) => ({
      expr: comparison(
        vector.map((c, i) => [terms[i].expr, c]),
        "=",
      ),
      uses: vector.reduce((uses, c, i) => (c === 0n ? uses : uses | terms[i].uses), 0),
    }));
}

/**
 * Returns the clause as a formula, quantified by the binders from `first` on. `pending` has the premises of earlier
 * binders that are not written yet.
 */
export function clauseOf(
  scope: Pick<QuantifierScope, "binders">,
  clause: Clause,
  first = 0,
  pending: readonly Expr[] = [],
): Expr {
  if (first === scope.binders.length)
    return implication([...pending, ...clause.literals.map(({ expr }) => expr)], clause.conclusion);
  const { bound, premises, uses } = scope.binders[first];
  // the set may be defined only under the premises so far
  const [outside, inside] = bound !== null && uses !== 0 ? [pending, []] : [[], pending];
  const body = clauseOf(scope, clause, first + 1, [...inside, ...premises]);
  if (bound === null) return body;
  const isSameSet = body.kind === "forall" && expressionKey(body.bindings[0].set) === expressionKey(bound.set);
  const quantified = isSameSet ? bind("forall", [bound, ...body.bindings], body.body) : bind("forall", [bound], body);
  return implication(outside, quantified);
}
