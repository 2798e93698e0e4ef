import type { Binding, BoundVariable, Expr } from "../../core/ir/ir.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import { call, chain, field, literal, local, select } from "../../core/ir/build.ts";
import { invariant } from "../../base/invariant.ts";
import {
  applyFunction,
  domainList,
  isFunction,
  isInteger,
  makeInteger,
  rangeList,
  type Value,
} from "../../core/value/index.ts";
import type { StateType } from "../../frontend/types/state-type.ts";
import { finiteSet } from "../../frontend/types/type-set.ts";
import { spend, ticks } from "../../runtime/index.ts";
import { valuesOf } from "./cells.ts";
import type { Glossary } from "./glossary.ts";
import { variantTest } from "./type-invariant.ts";
import { isOfVariant, isSubset } from "./type-of.ts";

/** The values of the variables, and then of the binders of a scope. */
export type Row = readonly Value[];

/** An expression that is defined throughout a scope. */
export interface Operand {
  readonly expr: Expr;
  readonly type: StateType;
  /** Bit i is set if it depends on binder i. */
  readonly uses: number;
  readonly at: (row: Row) => Value;
  /** It is the key of a function, and has no meaning as a number. */
  readonly isKey?: true;
  /** It is the sum of all values of a function. */
  readonly isSum?: true;
}

/** A quantifier prefix with premises, such as `\A m \in msgs : m.type = "ack" => ...`, and its instances in some
 *  states. */
export interface Scope {
  readonly binders: readonly Binder[];
  readonly operands: readonly Operand[];
  readonly rows: readonly Row[];
}

export interface Binder {
  /** Equal for binders over the same values. */
  readonly key: string;
  /** Null: it only narrows an operand to one variant of its type. */
  readonly bound: Binding | null;
  readonly premises: readonly Expr[];
  readonly operands: readonly Operand[];
  readonly values: (row: Row) => readonly Value[];
  /** The earlier binders that it depends on. */
  readonly uses: number;
}

/** The limit on the instances of one binder in one state, and on the terms of a sum. */
const maxInstances = 8;
const maxScopes = 24;
/** Instances multiply with each binder, and a function from a set to its own subsets offers one binder after
 *  another. */
const maxBound = 4;

const natural: StateType = [{ kind: "integers", isNatural: true }];

/** Returns the scopes with up to two binders, and more where each depends on all earlier ones; smallest first.
 *  `isAlsoAllowed` admits further binders. Precondition: the states have these types. */
export function scopesOf(
  types: readonly StateType[],
  states: readonly Row[],
  glossary: Glossary,
  isAlsoAllowed: (binder: Binder, outer: readonly Binder[]) => boolean = () => false,
): readonly Scope[] {
  const roots = types.map((type, v): Operand => ({ expr: glossary.variables[v], type, uses: 0, at: (row) => row[v] }));
  const scopes: Scope[] = [{ binders: [], operands: closure(roots), rows: states }];
  const seen = new Set<string>();
  for (const scope of scopes) {
    const { length } = scope.binders;
    for (const binder of scope.operands.flatMap((operand) => bindersOver(operand, scope, glossary))) {
      const binders = [...scope.binders, binder];
      const key = binders
        .map((b) => b.key)
        .sort()
        .join();
      const isRepeated = scope.binders.some((b) => b.key === binder.key);
      const isAllowed =
        length < 2 ||
        binder.uses === 2 ** length - 1 ||
        (isRepeated && binder.uses === 2 ** (length - 1) - 1) ||
        isAlsoAllowed(binder, scope.binders);
      if (binders.filter((b) => b.bound !== null).length > maxBound) continue;
      if (!isAllowed || seen.has(key) || (isRepeated && binder.bound === null) || scopes.length >= maxScopes) continue;
      seen.add(key);
      const rows = scope.rows.flatMap((row) =>
        binder
          .values(row)
          .slice(0, maxInstances)
          .map((v) => [...row, v]),
      );
      spend(rows.length * ticks.state);
      scopes.push({ binders, operands: closure([...roots, ...binders.flatMap((b) => b.operands)]), rows });
    }
  }
  return scopes;
}

export const elementsIn = (v: Value): readonly Value[] => (typeof v === "object" && v.kind === "set" ? v.elements : []);

const keysIn = (v: Value): readonly Value[] => (isFunction(v) ? domainList(v) : []);

export const numberIn = (v: Value): bigint => (isInteger(v) ? BigInt(v) : 0n);

export const isNumeric = ([only, other]: StateType): boolean =>
  other === undefined &&
  (only?.kind === "integers" || (only?.kind === "finite" && only.values.elements.every(isInteger)));

function valueAt(f: Value, key: Value): Value {
  const value = isFunction(f) ? applyFunction(f, key) : undefined;
  invariant(value !== undefined, "a state has the type that was inferred from it");
  return value;
}

/** Returns the binders that can extend `scope` by looking inside an operand: over the elements of a set, the domain of
 *  a function or sequence, or the variants of a union type. */
export function bindersOver(whole: Operand, scope: Scope, glossary: Glossary): readonly Binder[] {
  const index = scope.binders.length;
  const at = (row: Row): Value => row[glossary.variables.length + index];
  const outer = scope.binders.flatMap((b) => b.bound?.variable ?? []);
  const fresh = (after: string | Expr): BoundVariable => glossary.bound(after, outer);
  const uses = whole.uses | (1 << index);
  const byVariant = (bound: Binder["bound"], type: StateType, values: Binder["values"]): readonly Binder[] => {
    const expr = bound === null ? whole.expr : local(bound.variable);
    return type.map((variant, i) => ({
      key: `${expressionKey(whole.expr)} ${i}`,
      bound,
      uses: whole.uses,
      premises: variantTest(expr, variant, type),
      operands: [{ expr, type: [variant], uses, at }],
      values: (row) => values(row).filter((v) => isOfVariant(v, variant)),
    }));
  };
  if (whole.type.length !== 1)
    return byVariant(null, whole.type, (row) => [whole.at(row)]).filter((_, i) => whole.type[i].kind !== "finite");
  const [only] = whole.type;
  if (only.kind === "set")
    return byVariant({ variable: fresh(whole.expr), set: whole.expr }, only.element, (row) =>
      elementsIn(whole.at(row)),
    );
  if (only.kind !== "function" && only.kind !== "sequence") return [];
  const isTotal = only.kind === "function" && !only.isPartial;
  const set = isTotal ? finiteSet(only.keys) : call("DOMAIN", whole.expr);
  const bound = { variable: fresh(isTotal ? set : "i"), set };
  const expr = local(bound.variable);
  const binder = { key: expressionKey(set), bound, premises: [], values: (row: Row) => keysIn(whole.at(row)) };
  const key: Operand =
    only.kind === "function"
      ? { expr, type: [{ kind: "finite", values: only.keys }], uses: isTotal ? 1 << index : uses, at, isKey: true }
      : { expr, type: natural, uses, at };
  if (isTotal) return [{ ...binder, uses: 0, operands: [key] }];
  const type = only.kind === "function" ? only.range : only.element;
  const item: Operand = { expr: select(whole.expr, expr), type, uses, at: (row) => valueAt(whole.at(row), at(row)) };
  const twin = scope.binders.findIndex((b) => b.key === binder.key);
  if (twin < 0 || only.kind === "function") return [{ ...binder, uses: whole.uses, operands: [key, item] }];
  const earlier = scope.binders[twin].operands[0];
  const values = (row: Row): readonly Value[] => binder.values(row).slice(Number(earlier.at(row)));
  return [{ ...binder, uses: whole.uses, operands: [key, item], premises: [call("<", earlier.expr, expr)], values }];
}

/** Adds the fields, lengths, sizes and sums of the operands, and the values of functions at the others. */
export function closure(roots: readonly Operand[]): readonly Operand[] {
  const expand = (operand: Operand, keys: readonly Operand[]): readonly Operand[] => [
    operand,
    ...partsOf(operand, keys).flatMap((part) => expand(part, keys)),
  ];
  const keys = roots.flatMap((root) => expand(root, []));
  return roots.flatMap((root) => expand(root, keys));
}

/** Returns the operands that derive directly from one: a length, a cardinality, its fields, or its values at `keys` and
 *  their sum. */
function partsOf({ expr, type, uses, at }: Operand, keys: readonly Operand[]): readonly Operand[] {
  if (type.length !== 1) return [];
  const [only] = type;
  const count = (own: Expr, of: (v: Value) => Value): Operand => ({
    expr: own,
    type: natural,
    uses,
    at: (row) => of(at(row)),
  });
  if (only.kind === "sequence") return [count(call("Len", expr), (v) => keysIn(v).length)];
  if (only.kind === "set")
    return valuesOf(only.element) === null ? [] : [count(call("Cardinality", expr), (v) => elementsIn(v).length)];
  if (only.kind === "record")
    return only.keys.map((key, i) => ({
      expr: field(expr, key),
      type: only.fields[i],
      uses,
      at: (row) => valueAt(at(row), key),
    }));
  if (only.kind !== "function" || only.isPartial) return [];
  const applied = keys
    .filter(
      ({ type: [key, other] }) => other === undefined && key?.kind === "finite" && isSubset(key.values, only.keys),
    )
    .map(
      (key): Operand => ({
        expr: select(expr, key.expr),
        type: only.range,
        uses: uses | key.uses,
        at: (row) => valueAt(at(row), key.at(row)),
      }),
    );
  if (!isNumeric(only.range) || only.keys.elements.length > maxInstances || uses !== 0) return applied;
  const terms = only.keys.elements.map((key) => select(expr, literal(key)));
  const sum = (f: Value): Value =>
    makeInteger((isFunction(f) ? rangeList(f) : []).reduce((s: bigint, v) => s + numberIn(v), 0n));
  return [...applied, { ...count(chain("+", terms), sum), isSum: true }];
}
