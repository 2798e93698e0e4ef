import { spend, ticks } from "../../../runtime/index.ts";
import { applyFunction, domainList, domainOf, indexOfKey, isFunction, rangeList } from "../../../core/value/apply.ts";
import {
  functionOfSorted,
  makeFunction,
  makeTuple,
  recordOfSorted,
  sameDomain,
} from "../../../core/value/construct.ts";
import type { FunctionValue, RecordValue, SetValue, TupleValue, Value } from "../../../core/value/value.ts";
import { KindMismatch, strictCompare } from "../../../core/value/strict.ts";
import { hashReplaced } from "../../../core/value/hash.ts";
import { listed } from "../../../core/value/unlisted.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import { attempt, demand } from "./demand.ts";
import { Failure, failConstruct, failKind, show, type Site } from "./failure.ts";
import { force, showOutcome } from "./force.ts";
import { isEnumerated, LazyFunction, RegisterFunction } from "./lazy-function.ts";
import type { LazySet, Outcome } from "./lazy.ts";
import { FunctionSet, PowerSet, ProductSet, RecordSet } from "./lazy-sets.ts";
import { memberOf, requireAlike } from "./members.ts";
import { lacksField } from "./partial-record.ts";
import { isUnlistedFunction } from "./unlisted.ts";
import { cachedOperation, keep, kept, slotOf } from "./operation-cache.ts";
import { rejectInEveryOrder, requireComparable } from "./hidden-errors.ts";
import { everyOrder } from "../../../core/value/every-order.ts";

type Concrete = FunctionValue | RecordValue | TupleValue;

/** f[argument]. */
export function select(f: Outcome, argument: Outcome, site: Site): Value {
  if (typeof f === "object") {
    switch (f.kind) {
      case "tuple": {
        const value = typeof argument === "number" ? f.elements[argument - 1] : undefined;
        if (value !== undefined) return value;
        break;
      }
      case "function":
      case "record": {
        if (isUnlistedFunction(f)) return f.lazy.apply(force(argument, site), site);
        const value = applyFunction(f, force(argument, site));
        if (value !== undefined) return value;
        break;
      }
      case "lazy-function":
        return f.apply(force(argument, site), site);
    }
  }
  return failSelect(f, force(argument, site), site);
}

function failSelect(f: Outcome, argument: Value, site: Site): never {
  if (!isConcrete(f))
    throw new Failure(site, (span) =>
      evaluationDiagnostic("E502", { value: showOutcome(f), argument: show(argument) }, span),
    );
  if (f.kind === "record" && typeof argument === "string") {
    const name = lacksField(f, argument);
    if (name !== undefined) failConstruct("E532", `TLCGet("${name}").${argument}`, site);
    throw new Failure(site, (span) => evaluationDiagnostic("E503", { record: show(f), field: argument }, span));
  }
  throw new Failure(site, (span) =>
    evaluationDiagnostic("E501", { function: show(f), argument: show(argument) }, span),
  );
}

function isConcrete(f: Outcome): f is Concrete {
  return typeof f === "object" && (f.kind === "tuple" || f.kind === "record" || f.kind === "function");
}

/** An argument outside the domain of a function that is applied without being made. */
export function failDomain(of: SetValue | LazySet, argument: Value, site: Site): never {
  throw new Failure(site, (span) =>
    evaluationDiagnostic("E501", { function: `with domain ${showOutcome(of)}`, argument: show(argument) }, span),
  );
}

/** Remembers where a field is in the records that come by at one place of the code: lists of fields are shared. */
export interface FieldCache {
  fields: readonly string[] | null;
  index: number;
}

/** r.name, after the cache has missed. */
export function field(f: Outcome, name: string, cache: FieldCache, site: Site): Value {
  if (typeof f === "object" && f.kind === "record") {
    const at = f.fields.indexOf(name);
    if (at >= 0) {
      cache.fields = f.fields;
      cache.index = at;
      return f.values[at];
    }
  }
  return select(f, name, site);
}

export function domain(f: Outcome, site: Site): Outcome {
  if (isConcrete(f)) return isUnlistedFunction(f) ? f.lazy.domain : domainOf(f);
  if (typeof f === "object" && f.kind === "lazy-function") return f.domain;
  throw new Failure(site, (span) => evaluationDiagnostic("E529", { operator: "DOMAIN", value: showOutcome(f) }, span));
}

/** Where the value for `key` is in the list of values of `f`, any place for an unlisted function; -1 outside the
 *  domain. Refuses a key that cannot be compared with the domain. */
export function indexOf(f: Value, key: Value, site: Site): number {
  if (typeof f === "object") {
    switch (f.kind) {
      case "function": {
        if (isUnlistedFunction(f)) return memberOf(key, f.lazy.domain, site) ? 0 : -1;
        const index = indexOfKey(f, key);
        return index >= 0 ? index : missingKey(f, key, site);
      }
      case "record":
        return typeof key === "string" ? f.fields.indexOf(key) : missingKey(f, key, site);
      case "tuple":
        return typeof key === "number" && key >= 1 && key <= f.elements.length ? key - 1 : missingKey(f, key, site);
    }
  }
  throw new Failure(site, (span) => evaluationDiagnostic("E529", { operator: "EXCEPT", value: show(f) }, span));
}

function missingKey(f: Concrete, key: Value, site: Site): -1 {
  requireAlike(key, domainList(f), site);
  return -1;
}

export function valueAt(f: Concrete, index: number, key: Value, site: Site): Value {
  return f.kind === "tuple" ? f.elements[index] : isUnlistedFunction(f) ? f.lazy.apply(key, site) : f.values[index];
}

/** `f` with another value at one place; the list of its domain is shared. */
export function replaceAt(f: Concrete, index: number, key: Value, value: Value, site: Site): Concrete {
  if (isUnlistedFunction(f)) {
    f.lazy.apply(key, site); // TLC computes what is replaced
    return f.lazy.except(key, value, site).value(site);
  }
  const tag = cachedOperation.replace + (index << 3);
  const slot = slotOf(tag, f, value);
  const known = kept(slot, tag, f, value);
  if (known !== undefined) return known as Concrete; // what this operation has kept
  const made = replaced(f, index, value);
  if (slot >= 0 && rangeList(f).length > 2) hashReplaced(made, f, key, rangeList(f)[index], value);
  return keep(slot, tag, f, value, made);
}

function replaced(f: Concrete, index: number, value: Value): Concrete {
  if (f.kind === "tuple") {
    const elements = f.elements.slice();
    elements[index] = value;
    return makeTuple(elements);
  }
  const values = f.values.slice();
  values[index] = value;
  return f.kind === "record" ? recordOfSorted(f.fields, values) : sameDomain(f, values);
}

/** The value at `path` inside `f`, or undefined where a key is outside its domain. */
export function at(f: Value, path: readonly Value[], site: Site): Value | undefined {
  let value = f;
  for (const key of path) {
    if (!isFunction(value))
      throw new Failure(site, (span) => evaluationDiagnostic("E529", { operator: "EXCEPT", value: show(value) }, span));
    const index = indexOf(value, key, site);
    if (index < 0) return undefined;
    value = valueAt(value, index, key, site);
  }
  return value;
}

/** `f` with `value` at `path`, which is inside its domains. */
export function updateAt(f: Value, path: readonly Value[], depth: number, value: Value, site: Site): Value {
  spend(2 * ticks.explicitStep);
  if (!isFunction(f)) return f;
  const key = path[depth];
  const index = indexOf(f, key, site);
  return replaceAt(
    f,
    index,
    key,
    depth === path.length - 1 ? value : updateAt(valueAt(f, index, key, site), path, depth + 1, value, site),
    site,
  );
}

/** The function with the given ascending arguments. */
export function makeFunctionOf(keys: readonly Value[], values: readonly Value[]): Value {
  return functionOfSorted(keys, values);
}

/** Does TLC leave a function over this set a rule wherever it stands, because it does not list the set for it? */
export function isDomainOfRules(s: SetValue | LazySet): boolean {
  if (s.kind === "set") return false;
  return !isEnumerated(s) || [PowerSet, FunctionSet, RecordSet, ProductSet].some((made) => s instanceof made);
}

/** [x \in domainSet |-> compute(x)] where it is the function of an application, or in it; see NOTE(demand). */
export function functionOnDemand(
  domainSet: SetValue | LazySet,
  compute: (argument: Value) => Value,
  site: Site,
): Outcome {
  if (isEnumerated(domainSet)) {
    const { unmade } = demand;
    const make = (): Value => {
      const keys = domainSet.kind === "set" ? domainSet.elements : domainSet.expand(site).elements;
      return makeFunctionOf(keys, keys.map(compute));
    };
    const made = attempt<Value | null>(make, () => null);
    if (made !== null && demand.unmade === unmade) return made;
    if (!isDomainOfRules(domainSet)) rejectInEveryOrder("a partly undefined function");
    demand.unmade++;
  }
  return new LazyFunction(domainSet, compute);
}

export function lazyFunction(
  domainSet: SetValue | LazySet,
  compute: (argument: Value) => Value,
  partial: ((argument: Value) => LazyFunction) | null = null,
): LazyFunction {
  return new LazyFunction(domainSet, compute, partial);
}

export const registerFunction = (...parts: ConstructorParameters<typeof RegisterFunction>): LazyFunction =>
  new RegisterFunction(...parts);

/** key :> value. */
export function single(key: Outcome, value: Outcome, site: Site): Value {
  return functionOfSorted([force(key, site)], [force(value, site)]);
}

/** A function operand of `operator`, as a value. */
export function functionOperand(f: Outcome, operator: string, site: Site): Concrete {
  const value = listed(force(f, site));
  if (isFunction(value)) return value;
  throw new Failure(site, (span) => evaluationDiagnostic("E529", { operator, value: show(value) }, span));
}

/** f @@ g: where both are defined, f counts. */
export function overlay(f: Outcome, g: Outcome, site: Site): Value {
  const left = functionOperand(f, "@@", site);
  const right = functionOperand(g, "@@", site);
  if (everyOrder.isOn) requireComparable(domainList(left), domainList(right));
  const pairs = [...pairsOf(left), ...pairsOf(right)];
  spend(pairs.length * ticks.joinedPair);
  try {
    pairs.sort((a, b) => strictCompare(a[0], b[0]));
    return makeFunction(pairs);
  } catch (error) {
    if (error instanceof KindMismatch) failKind(site, error.left, error.right);
    throw error;
  }
}

function pairsOf(f: Concrete): [Value, Value][] {
  switch (f.kind) {
    case "tuple":
      return f.elements.map((e, i) => [i + 1, e]);
    case "record":
      return f.fields.map((k, i) => [k, f.values[i]]);
    case "function":
      return f.keys.map((k, i) => [k, f.values[i]]);
  }
}
