import { compareValues, kindRank, type Mismatch } from "./compare.ts";
import { modelType } from "./construct.ts";
import { rangeList, domainList } from "./apply.ts";
import { anyIncomparable, anyUnlisted, equalUnlisted, isSame, isUnlisted, whenListed } from "./unlisted.ts";
import type { FunctionValue, ModelValue, RecordValue, TupleValue, Value } from "./value.ts";
import { everyOrder, mayMismatch } from "./every-order.ts";

/** Thrown by the strict comparisons for two values that TLC refuses to compare. */
export class KindMismatch {
  readonly left: Value;
  readonly right: Value;
  constructor(left: Value, right: Value) {
    this.left = left;
    this.right = right;
  }
}

/** The order of a model value and a value of another kind, or of two model values; those of different types refuse. */
const strictMismatch: Mismatch = (a, b) => {
  const [left, right] = [asModel(a), asModel(b)];
  if (left !== null && right !== null) {
    requireOneType(left, right);
    return compareValues(left, right);
  }
  const model = asModel(a) ?? asModel(b);
  if (model === null || modelType(model) !== null) throw new KindMismatch(a, b);
  return kindRank(a) - kindRank(b);
};

/** Model values of two types are not compared; untyped ones are with all. */
function requireOneType(a: ModelValue, b: ModelValue): void {
  const [type, other] = [modelType(a), modelType(b)];
  if (type !== other && type !== null && other !== null) throw new KindMismatch(a, b);
}

function asModel(value: Value): ModelValue | null {
  return typeof value === "object" && value.kind === "model" ? value : null;
}

/** `compareValues`, but throws `KindMismatch` when it meets values of different kinds, as the elements of one set. */
export function strictCompare(a: Value, b: Value): number {
  if (everyOrder.isOn && mayMismatch(a, b)) throw new KindMismatch(a, b);
  return compareValues(a, b, strictMismatch);
}

/** Equality as TLC decides it: from left to right and outside in, sizes first; throws `KindMismatch` when it meets
 *  values of different kinds before a difference. An untyped model value is equal only to itself and never refuses. */
export function strictEqual(a: Value, b: Value): boolean {
  if (isSame(a, b)) return true;
  if (typeof a === "object" && typeof b === "object") {
    if (a.kind === "model" || b.kind === "model") return equalModel(a, b);
    if (a.kind === "tuple" && b.kind === "tuple") return strictEqualLists(a.elements, b.elements);
    if (anyUnlisted && isUnlisted(a, b)) return whenListed(a, b, strictEqual, equalUnlisted);
    if (a.kind === "set") {
      if (b.kind !== "set") throw new KindMismatch(a, b);
      return strictEqualLists(a.elements, b.elements) || differ(a, b, a.elements, b.elements);
    }
    if (b.kind === "set") throw new KindMismatch(a, b);
    return equalFunctions(a, b);
  }
  const isInteger = typeof a === "number" || typeof a === "bigint";
  if (isInteger ? typeof b === "number" || typeof b === "bigint" : typeof a === typeof b) return false;
  return equalModel(a, b);
}

function equalModel(a: Value, b: Value): boolean {
  const left = asModel(a);
  const right = asModel(b);
  if (left !== null && right !== null) {
    requireOneType(left, right);
    return left === right;
  }
  const model = left ?? right;
  if (model === null || modelType(model) !== null) throw new KindMismatch(a, b);
  return false;
}

function strictEqualLists(a: readonly Value[], b: readonly Value[]): boolean {
  if (a === b && !anyIncomparable) return true;
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) {
    const x = a[i];
    const y = b[i];
    if ((x !== y || anyIncomparable) && !strictEqual(x, y)) return false;
  }
  return true;
}

function equalFunctions(
  a: FunctionValue | RecordValue | TupleValue,
  b: FunctionValue | RecordValue | TupleValue,
): boolean {
  const keys = domainList(a);
  const others = domainList(b);
  if (strictEqualLists(keys, others) && strictEqualLists(rangeList(a), rangeList(b))) return true;
  return a.kind === "record" && b.kind === "record" ? false : differ(a, b, keys, others);
}

/** Returns false for two sets or functions that are unequal in the real order. Under NOTE(every-order) it rejects them if
 *  another order of their elements or keys might lead to a mismatch first. Equal values have none in any order, and no
 *  permutation reorders the parts of tuples and records. */
function differ(a: Value, b: Value, left: readonly Value[], right: readonly Value[]): false {
  if (everyOrder.isOn && left.length === right.length && left.length > 1 && mayMismatch(a, b))
    throw new KindMismatch(a, b);
  return false;
}
