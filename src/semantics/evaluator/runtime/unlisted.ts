import { spend, ticks } from "../../../runtime/index.ts";
import { domainList, isFunction, rangeList } from "../../../core/value/apply.ts";
import { functionOfSorted, makeSet, makeTuple, modelValue, recordOfSorted } from "../../../core/value/construct.ts";
import { printValue } from "../../../core/value/print.ts";
import { anyUnlisted, listed, noteUnlisted, Unlisted } from "../../../core/value/unlisted.ts";
import type { FunctionValue, SetValue, Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import { attempt, demand } from "./demand.ts";
import { Failure, type Site } from "./failure.ts";
import type { LazyFunction } from "./lazy-function.ts";
import type { LazySet } from "./lazy.ts";
import { strictEqual } from "../../../core/value/strict.ts";
import { rejectInEveryOrder } from "./hidden-errors.ts";

/** A set that is infinite or too large to enumerate, as a part of a value. */
export class UnlistedSet extends Unlisted implements SetValue {
  readonly kind = "set";
  readonly lazy: LazySet;
  readonly #site: Site;
  constructor(lazy: LazySet, site: Site) {
    super();
    this.lazy = lazy;
    this.#site = site;
    rejectInEveryOrder("an infinite set in a value");
    noteUnlisted(lazy.finite || lazy.comparable);
  }
  get elements(): readonly Value[] {
    return this.#fail();
  }
  text(): string {
    return this.lazy.text();
  }
  listed(): Value {
    return this;
  }
  compare(other: Value): number {
    if (typeof other !== "object" || other.kind !== "set") return this.#fail();
    return this.lazy.compare(other instanceof UnlistedSet ? other.lazy : other, this.#site) ?? this.#fail();
  }
  equals(other: Value): boolean {
    return this.compare(other) === 0;
  }
  #fail(): never {
    return this.lazy.failEnumeration(this.#site);
  }
}

/** A function as a part of a value, where its domain is infinite or a value of it is an error. */
export class UnlistedFunction extends Unlisted implements FunctionValue {
  readonly kind = "function";
  readonly lazy: LazyFunction;
  readonly #site: Site;
  constructor(lazy: LazyFunction, site: Site) {
    super();
    this.lazy = lazy;
    this.#site = site;
    rejectInEveryOrder("a lazy function in a value");
    noteUnlisted(false);
  }
  get keys(): readonly Value[] {
    return domainList(this.lazy.expand(this.#site));
  }
  get values(): readonly Value[] {
    return rangeList(this.lazy.expand(this.#site));
  }
  text(): string {
    return `[x \\in ${this.lazy.domainText()} |-> ...]`;
  }
  listed(): Value {
    return this.lazy.finite ? this.lazy.expand(this.#site) : this;
  }
  compare(): number {
    return this.#fail();
  }
  equals(other: Value): boolean {
    const isRelated = demand.keepsTotals && other instanceof UnlistedFunction && other.lazy.origin === this.lazy.origin;
    if (!isRelated) return this.#fail();
    return [...this.lazy.updatedKeys, ...other.lazy.updatedKeys].every((key) =>
      strictEqual(this.lazy.apply(key, this.#site), other.lazy.apply(key, this.#site)),
    );
  }
  #fail(): never {
    throw new Failure(this.#site, (span) => evaluationDiagnostic("E528", { function: this.lazy.text() }, span));
  }
}

/** Whether it is an unlisted set; costs next to nothing while there is none. */
export function isUnlistedSet(value: object): value is UnlistedSet {
  return anyUnlisted && value instanceof UnlistedSet;
}

/** Whether it is an unlisted function; costs next to nothing while there is none. */
export function isUnlistedFunction(value: object): value is UnlistedFunction {
  return anyUnlisted && value instanceof UnlistedFunction;
}

/** The value of TLCEval, which TLC lists at once if it is not part of another one. */
export function evaluated(value: Value): Value {
  const whole = listed(value);
  return whole instanceof UnlistedFunction || (whole instanceof UnlistedSet && !whole.lazy.comparable)
    ? requireListed(whole)
    : whole;
}

/** The value with all that is in it listed, at any depth, as states and results are. Fails where that cannot be. */
export function requireListed(value: Value): Value {
  if (!anyUnlisted || typeof value !== "object") return value;
  const whole = listed(value);
  if (typeof whole !== "object") return whole;
  switch (whole.kind) {
    case "model":
      return whole;
    case "set":
      if (demand.keepsTotals) whole.elements.forEach(requireFinite);
      return withParts(whole, whole.elements, makeSet);
    case "tuple":
      return withParts(whole, whole.elements, makeTuple);
    case "record":
      return withParts(whole, whole.values, (values) => recordOfSorted(whole.fields, values));
    case "function":
      if (demand.keepsTotals && whole instanceof UnlistedFunction) return whole;
      whole.keys.forEach(requireListed);
      return withParts(whole, whole.values, (values) => functionOfSorted(whole.keys, values));
  }
}

/** Fails where a total function occurs in the value: a set cannot order one. */
function requireFinite(value: Value): void {
  if (isFunction(value)) rangeList(value).forEach(requireFinite);
}

function withParts(whole: Value, parts: readonly Value[], make: (parts: readonly Value[]) => Value): Value {
  spend(parts.length * ticks.element);
  const all = parts.map(requireListed);
  return all.every((part, i) => part === parts[i]) ? whole : make(all);
}

/** The value, or where it cannot be listed a model value that carries its text: for what is only shown. */
export function shown(value: Value): Value {
  return attempt(
    () => requireListed(value),
    () => modelValue(printValue(value)),
  );
}
