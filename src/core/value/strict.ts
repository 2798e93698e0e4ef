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
    // no permutation changes the order in which the components of tuples are compared
    if (a.kind === "tuple" && b.kind === "tuple") return strictEqualLists(a.elements, b.elements);
    if (everyOrder.isOn && mayMismatch(a, b)) throw new KindMismatch(a, b);
    if (anyUnlisted && isUnlisted(a, b)) return whenListed(a, b, strictEqual, equalUnlisted);
    if (a.kind === "set") {
      if (b.kind !== "set") throw new KindMismatch(a, b);
      return strictEqualLists(a.elements, b.elements);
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

/** A function over a subset of `Node \union {"db"}` may have the normal form of a record, and must stay comparable
 *  with the functions over other subsets. */
function comparesWithStrings(key: Value): boolean {
  const model = asModel(key);
  return model === null ? typeof key === "string" : modelType(model) === null;
}

function equalFunctions(
  a: FunctionValue | RecordValue | TupleValue,
  b: FunctionValue | RecordValue | TupleValue,
): boolean {
  const keys = domainList(a);
  const others = domainList(b);
  if (keys.length === 0 || others.length === 0) return keys.length === others.length;
  if (a.kind === "record" && b.kind !== "record" && !others.every(comparesWithStrings)) throw new KindMismatch(a, b);
  return strictEqualLists(keys, others) && strictEqualLists(rangeList(a), rangeList(b));
}
