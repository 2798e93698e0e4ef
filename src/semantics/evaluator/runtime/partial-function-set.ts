import { invariant } from "../../../base/invariant.ts";
import { domainList, isFunction, rangeList } from "../../../core/value/apply.ts";
import { setOfSorted } from "../../../core/value/construct.ts";
import type { Value } from "../../../core/value/value.ts";
import type { Site } from "./failure.ts";
import { set } from "./force.ts";
import { LazySet, type Outcome } from "./lazy.ts";
import { type AnySet, textOf, wrongKind } from "./lazy-sets.ts";
import { areMembers, memberOf } from "./members.ts";

/** The functions into `range` whose domain is in `domains`. It counts as infinite, so it only tests membership. */
class PartialFunctionSet extends LazySet {
  readonly size = Infinity;
  readonly #domains: AnySet;
  readonly #range: AnySet;

  constructor(domains: AnySet, range: AnySet) {
    super();
    this.#domains = domains;
    this.#range = range;
  }

  text(): string {
    return `UNION {[d -> ${textOf(this.#range)}] : d \\in ${textOf(this.#domains)}}`;
  }

  has(value: Value, site: Site): boolean {
    if (typeof value !== "object" || !isFunction(value)) return wrongKind(value, this, site);
    const hasDomain = memberOf(setOfSorted(domainList(value)), this.#domains, site);
    return hasDomain && areMembers(rangeList(value), this.#range, site);
  }

  protected walk(): Iterable<Value> {
    invariant(false, "an infinite set is not enumerated");
  }
}

/** Returns `UNION {[d -> range] : d \in domains}` without enumerating `domains`. */
export function partialFunctionSet(domains: Outcome, range: Outcome, site: Site): Outcome {
  return new PartialFunctionSet(set(domains, "UNION", site), set(range, "->", site));
}
