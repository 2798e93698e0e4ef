// The atomic formulas from which candidate invariants are mined. A scope is a quantifier prefix with its operands, and
// a row is one instance of that prefix in a sampled state (`scopes.ts`). `uses` is always a bit mask of the binders
// that a formula mentions.
import type { Expr } from "../../../../core/ir/ir.ts";
import { call, chain, literal } from "../../../../core/ir/build.ts";
import { equalValues, isElement, type Value } from "../../../../core/value/index.ts";
import { spend, ticks } from "../../../../runtime/index.ts";
import type { Glossary } from "../../types/glossary.ts";
import { elementsIn, isNumeric, numberIn, type Operand, type Row, type QuantifierScope } from "./scopes.ts";
import { isSubset } from "../../types/type-of.ts";

/** A formula over the operands of a scope. */
export interface Literal {
  readonly expr: Expr;
  readonly uses: number;
  /** A bit for each row of the scope in which it is true. */
  readonly rows: Int32Array;
  /** Whether it may be used only on its own, and not as the conclusion of an implication. */
  readonly isUnguarded?: boolean;
}

/** An atomic formula over the operands of a scope, with its negation. */
export interface Test {
  readonly expr: Expr;
  readonly negated: Expr;
  readonly uses: number;
  readonly holds: (row: Row) => boolean;
}

/** An integer operand, with its value in each row. */
export interface Column {
  readonly expr: Expr;
  readonly uses: number;
  readonly values: readonly bigint[];
}

/** Sums of two terms are compared only if there are at most this many columns. */
const maxSummands = 6;
const maxColumns = 16;

/** Returns a bit vector of the rows of the scope that satisfy `holds`. */
export function rowsWhere({ rows }: QuantifierScope, holds: (row: Row, i: number) => boolean): Int32Array {
  spend(rows.length);
  const bits = new Int32Array((rows.length + 31) >> 5);
  for (let i = 0; i < rows.length; i++) if (holds(rows[i], i)) bits[i >> 5] |= 1 << i;
  return bits;
}

/**
 * Returns the integer operands, except those that range over the keys of a function. The sum of a function's values is
 * used only outside quantifiers.
 */
export function columnsOf({ binders, operands, rows }: QuantifierScope): readonly Column[] {
  const domains = operands.flatMap(({ type: [t] }) => (t?.kind === "function" ? [t.keys] : []));
  const isKey = ({ type: [t] }: Operand): boolean =>
    t.kind === "finite" && domains.some((d) => equalValues(d, t.values));
  const numeric = operands
    .filter((o) => isNumeric(o.type) && !isKey(o) && (o.isSum !== true || binders.length === 0))
    .toSorted((a, b) => a.uses - b.uses)
    .slice(-maxColumns);
  spend(numeric.length * rows.length * ticks.explicitStep);
  return numeric.map(({ expr, uses, at }) => ({ expr, uses, values: rows.map((row) => numberIn(at(row))) }));
}

/** Returns the tests of finite operands, each followed by its negation. */
export function finiteLiterals(scope: QuantifierScope, glossary: Glossary): readonly Literal[] {
  return finiteTests(scope, glossary).flatMap(({ expr, negated, uses, holds }) => [
    { expr, uses, rows: rowsWhere(scope, holds) },
    { expr: negated, uses, rows: rowsWhere(scope, (row) => !holds(row)) },
  ]);
}

/** Returns the equalities and memberships among the finite operands, and their comparisons with constants. */
export function finiteTests(scope: Pick<QuantifierScope, "operands">, { sets }: Glossary): readonly Test[] {
  const found: Test[] = [];
  const add = (expr: Expr, negated: Expr, uses: number, holds: (row: Row) => boolean): void => {
    found.push({ expr, negated, uses, holds });
  };
  const compare = (a: Operand, expr: Expr, uses: number, at: (row: Row) => Value): void =>
    add(call("=", a.expr, expr), call("#", a.expr, expr), a.uses | uses, (row) => equalValues(a.at(row), at(row)));
  const domains = scope.operands.flatMap(({ type: [t] }) => (t?.kind === "function" ? [t.keys] : []));
  for (const [i, a] of scope.operands.entries()) {
    const [type, secondVariant] = a.type;
    if (type?.kind !== "finite" || (type.values.elements.length === 1 && secondVariant === undefined)) continue;
    const { elements } = type.values;
    if (elements.every((v) => typeof v === "boolean") && secondVariant === undefined) {
      add(a.expr, call("~", a.expr), a.uses, (row) => a.at(row) === true);
      continue;
    }
    // processes are interchangeable, so none is singled out
    const isProcess = (v: Value): boolean => (typeof v === "object" ? sets : domains).some((set) => isElement(v, set));
    // with two values, the second test would only negate the first
    const isTwoValued = elements.length === 2 && secondVariant === undefined && !elements.some(isProcess);
    for (const v of isTwoValued ? [elements[0]] : elements) if (!isProcess(v)) compare(a, literal(v), 0, () => v);
    for (const [j, b] of scope.operands.entries()) {
      // `a` is tested for membership in every set, but each pair of scalars is compared only once
      const elementType = b.type[0]?.kind === "set" && b.type.length === 1 ? b.type[0].element : null;
      const [other] = elementType ?? (j > i ? b.type : []);
      if (other?.kind !== "finite" || !(isSubset(type.values, other.values) || isSubset(other.values, type.values)))
        continue;
      const isMember = (row: Row): boolean => elementsIn(b.at(row)).some((v) => equalValues(v, a.at(row)));
      if (b.type[0].kind === "set")
        add(call("\\in", a.expr, b.expr), call("\\notin", a.expr, b.expr), a.uses | b.uses, isMember);
      else if (other.values.elements.length > 1) compare(a, b.expr, b.uses, b.at);
    }
  }
  return found;
}

const [zero, one] = [0, 1].map(literal);
const atMost = (left: Expr, ...summands: readonly Expr[]): Expr => call("\\leq", left, chain("+", summands));

/** A comparison `expr`, which is true in the rows where some linear term is at most `limit`. */
interface Bound extends Pick<Literal, "expr" | "isUnguarded"> {
  readonly limit: bigint;
}

const bound = (limit: bigint, expr: Expr): Bound => ({ limit, expr });
const unguardedBound = (limit: bigint, expr: Expr): Bound => ({ limit, expr, isUnguarded: true });

/**
 * Returns bounds on the columns, their differences and their sums. The bounds on one term form a chain, in which each
 * literal implies the next.
 */
export function comparisonChains(
  scope: QuantifierScope,
  columns: readonly Column[],
  { numbers }: Glossary,
): readonly (readonly Literal[])[] {
  const constants = [...numbers].sort(([a], [b]) => (a < b ? -1 : 1));
  const allBinders = 2 ** scope.binders.length - 1;
  const chains: Literal[][] = [];
  const addChain = (uses: number, termAt: (row: number) => bigint, bounds: readonly Bound[]): void => {
    const values = scope.rows.map((_, i) => termAt(i));
    const useful = bounds.filter(({ isUnguarded }) => isUnguarded !== true || uses === allBinders);
    chains.push(
      useful.map(({ limit, expr, isUnguarded }) => ({
        expr,
        uses,
        isUnguarded,
        rows: rowsWhere(scope, (_, i) => values[i] <= limit),
      })),
    );
  };
  /** Returns `left <= right + c` for each constant `c` of the spec. */
  const upToConstants = (left: Expr, ...right: readonly Expr[]): readonly Bound[] =>
    constants.map(([c, named]) => unguardedBound(c, atMost(left, ...right, named)));
  for (const [k, a] of columns.entries()) {
    addChain(a.uses, (i) => a.values[i], [
      bound(0n, atMost(a.expr, zero)),
      unguardedBound(1n, atMost(a.expr, one)),
      ...upToConstants(a.expr),
    ]);
    // a lower bound on `a` is an upper bound on `-a`
    addChain(a.uses, (i) => -a.values[i], [
      ...constants.toReversed().map(([c, named]) => unguardedBound(-c, call("\\geq", a.expr, named))),
      bound(-1n, call(">", a.expr, zero)),
      bound(0n, call("\\geq", a.expr, zero)),
      unguardedBound(1n, call("\\geq", call("+", a.expr, one), zero)),
    ]);
    for (const [j, b] of columns.entries()) {
      const uses = a.uses | b.uses;
      if (a === b || (uses !== allBinders && scope.binders.length > 1)) continue;
      addChain(uses, (i) => a.values[i] - b.values[i], [
        bound(-1n, call("<", a.expr, b.expr)),
        bound(0n, atMost(a.expr, b.expr)),
        unguardedBound(1n, atMost(a.expr, b.expr, one)),
        ...upToConstants(a.expr, b.expr),
      ]);
      if (j < k) continue; // the remaining templates are symmetric in `a` and `b`
      if (a.uses !== b.uses && a.uses !== 0)
        addChain(uses, (i) => (a.values[i] === b.values[i] ? 1n : 0n), [bound(0n, call("#", a.expr, b.expr))]);
      if (columns.length > maxSummands || scope.binders.length > 1) continue;
      const sum = chain("+", [a.expr, b.expr]);
      const sumAt = (i: number): bigint => a.values[i] + b.values[i];
      addChain(uses, sumAt, upToConstants(sum));
      for (const c of columns.filter((other) => other !== a && other !== b))
        addChain(uses | c.uses, (i) => sumAt(i) - c.values[i], [unguardedBound(0n, atMost(sum, c.expr))]);
    }
  }
  return chains;
}
