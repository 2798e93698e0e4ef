// Enumerates the quantifier prefixes under which invariants are mined. For `msgs \subseteq [to: Node, term: Nat]`, one
// prefix is `\A m \in msgs`. Its binder is `m`, its operands include `m.to`, `m.term` and the variables, and it has a
// row for each message of each sampled state. A type is a union of variants, such as the kinds of message.
import type { Binding, BoundVariable, Expr } from "../../../../core/ir/ir.ts";
import { expressionKey } from "../../../../core/ir/expression-key.ts";
import { call, chain, field, literal, local, select } from "../../../../core/ir/build.ts";
import { invariant } from "../../../../base/invariant.ts";
import {
  applyFunction,
  domainList,
  isFunction,
  isInteger,
  makeInteger,
  rangeList,
  type Value,
} from "../../../../core/value/index.ts";
import type { StateType, Variant } from "../../../../frontend/types/state-type.ts";
import { finiteSet } from "../../../../frontend/types/type-set.ts";
import { spend, ticks } from "../../../../runtime/index.ts";
import { valuesOf } from "../spacer/cells.ts";
import type { Glossary } from "../../types/glossary.ts";
import { variantTest } from "../../types/type-invariant.ts";
import { isOfVariant, isSubset } from "../../types/type-of.ts";

/** The values of the variables, and then of the binders of a scope. */
export type Row = readonly Value[];

/** An expression that is defined throughout a scope. */
export interface Operand {
  readonly expr: Expr;
  readonly type: StateType;
  /** Bit i is set if it depends on binder i. */
  readonly uses: number;
  /** Returns its value in a row. */
  readonly at: (row: Row) => Value;
  /** It is the key of a function, and has no meaning as a number. */
  readonly isKey?: true;
  /** It is the sum of all values of a function. */
  readonly isSum?: true;
}

/** A quantifier prefix with premises, such as `\A m \in msgs : m.type = "ack" => ...`, and its instances in some
 *  states. */
export interface QuantifierScope {
  readonly binders: readonly Binder[];
  readonly operands: readonly Operand[];
  readonly rows: readonly Row[];
}

/** One quantifier of a prefix, with the premises that select a variant of its type. */
export interface Binder {
  /** Equal for binders over the same values. */
  readonly key: string;
  /** The variable and its set. Null if the binder has no quantifier, and only narrows an operand to one variant. */
  readonly bound: Binding | null;
  readonly premises: readonly Expr[];
  readonly operands: readonly Operand[];
  /** Returns the values that it takes, given a row of the enclosing scope. */
  readonly values: (row: Row) => readonly Value[];
  /** A bit mask of the earlier binders that it depends on. */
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
): readonly QuantifierScope[] {
  const roots = types.map((type, v): Operand => ({ expr: glossary.variables[v], type, uses: 0, at: (row) => row[v] }));
  const scopes: QuantifierScope[] = [{ binders: [], operands: closure(roots), rows: states }];
  const seen = new Set<string>();
  // the loop also visits the scopes that it adds
  for (const scope of scopes) {
    const { length } = scope.binders;
    for (const binder of scope.operands.flatMap((operand) => bindersOver(operand, scope, glossary))) {
      const binders = [...scope.binders, binder];
      const key = binders
        .map((b) => b.key)
        .sort()
        .join();
      const isRepeated = scope.binders.some((b) => b.key === binder.key);
      const usesAllOuter = binder.uses === 2 ** length - 1;
      const repeatsLast = isRepeated && binder.uses === 2 ** (length - 1) - 1;
      const isAllowed = length < 2 || usesAllOuter || repeatsLast || isAlsoAllowed(binder, scope.binders);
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

/** Whether all values of the type are integers. */
export const isNumeric = ([only, other]: StateType): boolean =>
  other === undefined &&
  (only?.kind === "integers" || (only?.kind === "finite" && only.values.elements.every(isInteger)));

function valueAt(f: Value, key: Value): Value {
  const value = isFunction(f) ? applyFunction(f, key) : undefined;
  invariant(value !== undefined, "a state has the type that was inferred from it");
  return value;
}

/** The position of a new binder in a scope. */
interface Slot {
  /** Its bit in `uses`. */
  readonly bit: number;
  /** Returns its value in a row. */
  readonly at: (row: Row) => Value;
  /** Returns a variable for it, named after a letter or a set. */
  readonly fresh: (after: string | Expr) => BoundVariable;
}

/**
 * Returns the binders that can extend `scope` by looking inside an operand: over the elements of a set, the domain of
 * a function or sequence, or the variants of a union type.
 */
export function bindersOver(whole: Operand, scope: QuantifierScope, glossary: Glossary): readonly Binder[] {
  const index = scope.binders.length;
  const outer = scope.binders.flatMap((b) => b.bound?.variable ?? []);
  const slot: Slot = {
    bit: 1 << index,
    at: (row) => row[glossary.variables.length + index],
    fresh: (after) => glossary.bound(after, outer),
  };
  const byVariant = (bound: Binder["bound"], type: StateType, values: Binder["values"]): readonly Binder[] => {
    const expr = bound === null ? whole.expr : local(bound.variable);
    return type.map((variant, i) => ({
      key: `${expressionKey(whole.expr)} ${i}`,
      bound,
      uses: whole.uses,
      premises: variantTest(expr, variant, type),
      operands: [{ expr, type: [variant], uses: whole.uses | slot.bit, at: slot.at }],
      values: (row) => values(row).filter((v) => isOfVariant(v, variant)),
    }));
  };
  if (whole.type.length !== 1)
    return byVariant(null, whole.type, (row) => [whole.at(row)]).filter((_, i) => whole.type[i].kind !== "finite");
  const [variant] = whole.type;
  if (variant.kind === "set") {
    const bound = { variable: slot.fresh(whole.expr), set: whole.expr };
    return byVariant(bound, variant.element, (row) => elementsIn(whole.at(row)));
  }
  return variant.kind === "function" || variant.kind === "sequence" ? [domainBinder(whole, variant, scope, slot)] : [];
}

/** Returns the binder over the domain of a function or a sequence. */
function domainBinder(
  whole: Operand,
  variant: Extract<Variant, { kind: "function" | "sequence" }>,
  scope: QuantifierScope,
  { bit, at, fresh }: Slot,
): Binder {
  const uses = whole.uses | bit;
  const isTotal = variant.kind === "function" && !variant.isPartial;
  const set = isTotal ? finiteSet(variant.keys) : call("DOMAIN", whole.expr);
  const bound = { variable: fresh(isTotal ? set : "i"), set };
  const expr = local(bound.variable);
  const binder = { key: expressionKey(set), bound, premises: [], values: (row: Row) => keysIn(whole.at(row)) };
  const key: Operand =
    variant.kind === "function"
      ? { expr, type: [{ kind: "finite", values: variant.keys }], uses: isTotal ? bit : uses, at, isKey: true }
      : { expr, type: natural, uses, at };
  // the domain of a total function is a constant set, and `closure` applies the function to its key
  if (isTotal) return { ...binder, uses: 0, operands: [key] };
  const type = variant.kind === "function" ? variant.range : variant.element;
  const item: Operand = { expr: select(whole.expr, expr), type, uses, at: (row) => valueAt(whole.at(row), at(row)) };
  const twin = scope.binders.find((b) => b.key === binder.key);
  if (twin === undefined || variant.kind === "function") return { ...binder, uses: whole.uses, operands: [key, item] };
  // a second index into the same sequence ranges over the later positions only
  const [earlier] = twin.operands;
  const values = (row: Row): readonly Value[] => binder.values(row).slice(Number(earlier.at(row)));
  return { ...binder, uses: whole.uses, operands: [key, item], premises: [call("<", earlier.expr, expr)], values };
}

/**
 * Returns the operands together with all that derive from them: fields, lengths, sizes, sums, and the value of each
 * function at the other operands.
 */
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
  const [variant] = type;
  const naturalOperand = (own: Expr, of: (v: Value) => Value): Operand => ({
    expr: own,
    type: natural,
    uses,
    at: (row) => of(at(row)),
  });
  if (variant.kind === "sequence") return [naturalOperand(call("Len", expr), (v) => keysIn(v).length)];
  if (variant.kind === "set")
    return valuesOf(variant.element) === null
      ? []
      : [naturalOperand(call("Cardinality", expr), (v) => elementsIn(v).length)];
  if (variant.kind === "record")
    return variant.keys.map((key, i) => ({
      expr: field(expr, key),
      type: variant.fields[i],
      uses,
      at: (row) => valueAt(at(row), key),
    }));
  if (variant.kind !== "function" || variant.isPartial) return [];
  const applied = keys
    .filter(
      ({ type: [key, other] }) => other === undefined && key?.kind === "finite" && isSubset(key.values, variant.keys),
    )
    .map(
      (key): Operand => ({
        expr: select(expr, key.expr),
        type: variant.range,
        uses: uses | key.uses,
        at: (row) => valueAt(at(row), key.at(row)),
      }),
    );
  if (!isNumeric(variant.range) || variant.keys.elements.length > maxInstances || uses !== 0) return applied;
  const terms = variant.keys.elements.map((key) => select(expr, literal(key)));
  const sum = (f: Value): Value =>
    makeInteger((isFunction(f) ? rangeList(f) : []).reduce((s: bigint, v) => s + numberIn(v), 0n));
  return [...applied, { ...naturalOperand(chain("+", terms), sum), isSum: true }];
}
