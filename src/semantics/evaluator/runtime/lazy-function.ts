import { functionOfSorted } from "../../../core/value/construct.ts";
import { hashValue } from "../../../core/value/hash.ts";
import { equalValues } from "../../../core/value/compare.ts";
import type { FunctionValue, RecordValue, SetValue, TupleValue, Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import { strictEqual } from "../../../core/value/strict.ts";
import { attempt, demand } from "./demand.ts";
import { comparing, Failure, show, type Site } from "./failure.ts";
import { UnlistedFunction } from "./unlisted.ts";
import type { LazySet } from "./lazy.ts";
import { memberOf } from "./members.ts";

/** With `demand.keepsTotals`, a function over a larger lazy set is not enumerated, as in the symbolic evaluator. */
const maxEnumeratedKeys = 2 ** 14 + 1;

/** Whether a function over this set can be enumerated. */
export const isEnumerated = (domain: SetValue | LazySet): boolean =>
  domain.kind === "set" || (domain.finite && !(demand.keepsTotals && domain.size > maxEnumeratedKeys));

/** A function that computes its values when they are asked for, once each: a recursive one, one with an infinite domain,
 *  or one that stayed a rule, see NOTE(demand). */
export class LazyFunction {
  readonly kind = "lazy-function";
  readonly domain: SetValue | LazySet;
  readonly #compute: (argument: Value) => Value;
  readonly #scalars = new Map<Value, Value>();
  readonly #composites = new Map<number, [Value, Value][]>();
  readonly #partial: ((argument: Value) => LazyFunction) | null;
  readonly #active: { readonly argument: Value; partial: LazyFunction | null }[] = [];
  #before: LazyFunction | null = null;
  #updated: Value = false;
  #expanded: FunctionValue | RecordValue | TupleValue | null = null;

  /** `partial`, if the values are functions that may use each other's values: the value for an argument as a function
   *  that is computed on demand. */
  constructor(
    domain: SetValue | LazySet,
    compute: (argument: Value) => Value,
    partial: ((argument: Value) => LazyFunction) | null = null,
  ) {
    this.domain = domain;
    this.#compute = compute;
    this.#partial = partial;
  }

  get finite(): boolean {
    return isEnumerated(this.domain);
  }

  /** The function from which this one was made by EXCEPT. */
  get origin(): LazyFunction {
    return this.#before?.origin ?? this;
  }

  /** The arguments at which it may differ from its origin. */
  get updatedKeys(): readonly Value[] {
    return this.#before === null ? [] : [...this.#before.updatedKeys, this.#updated];
  }

  /** `f[argument]`; the value may be under construction already, then the recursion does not end. */
  apply(argument: Value, site: Site): Value {
    if (typeof argument === "object" && argument.kind !== "model") return this.#applyToComposite(argument, site);
    const known = this.#scalars.get(argument);
    if (known !== undefined) return known;
    const { unmade } = demand;
    const value = this.#evaluate(argument, site);
    if (demand.unmade === unmade) this.#scalars.set(argument, value);
    return value;
  }

  protected forget(): void {
    this.#scalars.clear();
    this.#composites.clear();
  }

  #applyToComposite(argument: Value, site: Site): Value {
    const hash = hashValue(argument);
    const bucket = this.#composites.get(hash);
    const known = bucket?.find((entry) => equalValues(entry[0], argument));
    if (known !== undefined) return known[1];
    const { unmade } = demand;
    const value = this.#evaluate(argument, site);
    if (demand.unmade !== unmade) return value;
    const after = this.#composites.get(hash);
    if (after === undefined) this.#composites.set(hash, [[argument, value]]);
    else after.push([argument, value]);
    return value;
  }

  #evaluate(argument: Value, site: Site): Value {
    if (!memberOf(argument, this.domain, site))
      throw new Failure(site, (span) =>
        evaluationDiagnostic("E501", { function: this.text(), argument: show(argument) }, span),
      );
    return this.#partial === null ? this.#compute(argument) : this.#evaluateOnce(argument, this.#partial, site);
  }

  /** While a value is computed that is a function, what refers to it gets it on demand. */
  #evaluateOnce(argument: Value, partial: (argument: Value) => LazyFunction, site: Site): Value {
    const active = this.#active.find((entry) => equalValues(entry.argument, argument));
    if (active !== undefined) return new UnlistedFunction((active.partial ??= partial(argument)), site);
    this.#active.push({ argument, partial: null });
    try {
      return this.#compute(argument);
    } finally {
      this.#active.pop();
    }
  }

  text(): string {
    return `with domain ${this.domainText()}`;
  }

  domainText(): string {
    return this.domain.kind === "set" ? show(this.domain) : this.domain.text();
  }

  /** The function as a part of other values: listed, or unlisted where its domain is infinite or a value of it is an
   *  error. */
  value(site: Site): FunctionValue | RecordValue | TupleValue {
    const unlisted = (): UnlistedFunction => new UnlistedFunction(this, site);
    return this.finite ? attempt(() => this.expand(site), unlisted) : unlisted();
  }

  /** Another function, which differs at one argument. It fails as a whole where this one does. */
  except(argument: Value, value: Value, site: Site): LazyFunction {
    const changed = new LazyFunction(this.domain, (x) =>
      comparing(site, () => strictEqual(argument, x)) ? value : this.apply(x, site),
    );
    changed.#before = this;
    changed.#updated = argument;
    return changed;
  }

  /** All of it as one value. */
  expand(site: Site): FunctionValue | RecordValue | TupleValue {
    if (this.#expanded !== null) return this.#expanded;
    if (!this.finite) throw new Failure(site, (span) => evaluationDiagnostic("E528", { function: this.text() }, span));
    this.#before?.expand(site);
    const keys = this.domain.kind === "set" ? this.domain.elements : this.domain.expand(site).elements;
    this.#expanded = functionOfSorted(
      keys,
      keys.map((key) => this.apply(key, site)),
    );
    return this.#expanded;
  }
}

/** A lazy function that uses registers. Its values are memoized only until the next write. */
export class RegisterFunction extends LazyFunction {
  readonly #machine: { readonly writes: number };
  #writes = -1;

  constructor(machine: { readonly writes: number }, ...parts: ConstructorParameters<typeof LazyFunction>) {
    super(...parts);
    this.#machine = machine;
  }

  override apply(argument: Value, site: Site): Value {
    const { writes } = this.#machine;
    if (writes !== this.#writes) this.forget();
    this.#writes = writes;
    const value = super.apply(argument, site);
    if (writes !== this.#machine.writes) this.forget();
    return value;
  }
}
