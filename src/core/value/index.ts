// Concrete TLA+ values: constructors that establish the normal form of `value.ts`, one total order, equality, hashes
// and text. Start reading at `value.ts`, then `construct.ts`.
export type { ModelValue, RecordValue, SetValue, Value } from "./value.ts";
export {
  booleanSet,
  makeFunction,
  makeInteger,
  makeRecord,
  makeSet,
  makeTuple,
  modelType,
  modelValue,
  setOfSorted,
  sortDistinct,
} from "./construct.ts";
export { compareValues, equalValues, isInteger } from "./compare.ts";
export { fingerprint, hashValue } from "./hash.ts";
export { exactText, printString, printValue } from "./print.ts";
export { applyFunction, atomsIn, domainList, domainOf, isElement, isFunction, rangeList, valueAt } from "./apply.ts";
export { shownRecord } from "./withheld.ts";
export { KindMismatch, strictEqual } from "./strict.ts";
