import { makeInteger } from "../../core/value/construct.ts";
import { domainList, isFunction, rangeList } from "../../core/value/apply.ts";
import { hashValue } from "../../core/value/hash.ts";
import { equalValues, isInteger } from "../../core/value/compare.ts";
import type { Value } from "../../core/value/value.ts";

/** Candidates for the elements of infinite sets: everything that occurs in the values, at any depth, and the neighbours
 *  of integers. */
export function witnessesIn(values: readonly Value[]): readonly Value[] {
  const buckets = new Map<number, Value[]>();
  const found: Value[] = [];
  const add = (value: Value): boolean => {
    const bucket = buckets.get(hashValue(value)) ?? [];
    if (bucket.some((v) => equalValues(v, value))) return false;
    bucket.push(value);
    buckets.set(hashValue(value), bucket);
    found.push(value);
    return true;
  };
  const visit = (value: Value): void => {
    if (!add(value)) return;
    if (typeof value === "number" || typeof value === "bigint") {
      add(makeInteger(BigInt(value) - 1n));
      add(makeInteger(BigInt(value) + 1n));
    } else if (typeof value === "object" && value.kind === "set") value.elements.forEach(visit);
    else if (typeof value === "object" && isFunction(value)) {
      domainList(value).forEach(visit);
      rangeList(value).forEach(visit);
    }
  };
  values.forEach(visit);
  return found;
}

/** Returns the amounts by which a step changes integers, also within functions. Other tools record no witnesses. */
export function differences(before: readonly Value[], after: readonly Value[]): readonly Value[] {
  if (before.length !== after.length) return [];
  return before.flatMap((a, i) => {
    const b = after[i];
    if (a === b) return [];
    if (isInteger(a) && isInteger(b)) return [BigInt(b) - BigInt(a), BigInt(a) - BigInt(b)].map(makeInteger);
    const areFunctions = typeof a === "object" && typeof b === "object" && isFunction(a) && isFunction(b);
    return areFunctions ? differences(rangeList(a), rangeList(b)) : [];
  });
}
