import { equalValues } from "../../../core/value/compare.ts";
import { isFunction, rangeList } from "../../../core/value/apply.ts";
import type { Value } from "../../../core/value/value.ts";
import { spend, ticks, tuning } from "../../../runtime/index.ts";
import { attempt } from "./demand.ts";
import type { Site } from "./failure.ts";
import type { AnySet } from "./lazy-sets.ts";
import { elementsOf, isNarrow, Sampler } from "./sampler.ts";

/** The choices on one path through an action, outermost first: elements of sets, and indices of disjuncts. */
export interface Choices {
  readonly values: readonly Value[];
  readonly branches: readonly number[];
  /** They were made in another version of the spec, whose records may have other fields. */
  readonly isFromOtherSpec?: boolean;
}

const noChoices: Choices = { values: [], branches: [] };

/** A sampler that records its choices, can repeat them, and limits the work of one search for a successor. Call `begin`,
 *  `imitate` or `repeat` before each search. In every mode it yields only members of the set. */
export class StepSampler extends Sampler {
  /** The choices since `repeat` that were from sets too large to enumerate. */
  readonly witnesses = new Set<Value>();
  /** Values to try before any random draw from a wide set. */
  candidates: readonly Value[] = [];
  /** The choices on the current path. Both are stacks, which shrink when the search backtracks. */
  #values: Value[] = [];
  #branches: number[] = [];
  /** The choices to imitate or repeat. `#isExact` says that no others may take their place. */
  #given = noChoices;
  #isExact = false;
  #choicesLeft = 0;
  #isStopped = false;

  constructor(seed: number) {
    super(seed, tuning.guided.sampleRange);
  }

  /** Makes the next search try up to `maxChoices` random elements, over all its sets. */
  begin(maxChoices: number): void {
    this.#values = [];
    this.#branches = [];
    this.#given = noChoices;
    this.#isExact = false;
    this.#choicesLeft = maxChoices;
    this.#isStopped = false;
  }

  /** Makes the next search use these choices where it can, and similar ones elsewhere. */
  imitate(choices: Choices, maxChoices: number): void {
    this.begin(maxChoices);
    this.#given = choices;
  }

  /**
   * Makes the next search try all disjuncts in order with exactly these elements; `maxChoices` is for any further sets.
   */
  repeat(choices: Choices, maxChoices: number): void {
    this.imitate(choices, maxChoices);
    this.#isExact = true;
    this.witnesses.clear();
  }

  /** Ends all open choices, which is much cheaper than an exception through the generated code. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Returns the choices that led to the state being visited, or to the error that ended the search. */
  recorded(): Choices {
    return { values: this.#values.slice(), branches: this.#branches.slice() };
  }

  override *branches(indices: number[]): Iterable<number> {
    const given = this.#given.branches.at(this.#branches.length) ?? indices.length;
    for (let i = 0; i < indices.length && !this.#isStopped; i++) {
      spend(ticks.choice);
      // a Fisher-Yates shuffle that starts with the given disjunct; `repeat` keeps the source order
      const at = this.#isExact ? i : i === 0 && given < indices.length ? given : i + this.below(indices.length - i);
      this.#branches.push(indices[at]);
      yield indices[at];
      this.#branches.pop();
      indices[at] = indices[i];
    }
  }

  override choices(set: AnySet, site: Site): Iterable<Value> {
    const given = this.#given.values.at(this.#values.length);
    if (given !== undefined) return this.#record(this.#substitutes(given, set, site));
    if (this.#choicesLeft > 0) return isNarrow(set) ? this.#shuffle(elementsOf(set, site)) : this.#sample(set, site);
    this.sampledSets++;
    return [];
  }

  /** Returns the values to try in place of a recorded one: itself if it is still in the set, else the most similar
   *  ones. */
  #substitutes(given: Value, set: AnySet, site: Site): readonly Value[] {
    if (this.#isExact && !isNarrow(set)) this.witnesses.add(given);
    if (isMember(given, set, site)) return [given];
    if (this.#isExact || !isNarrow(set)) return [];
    const similarity = this.#given.isFromOtherSpec === true ? sharedFields : sharedParts;
    const ranked = elementsOf(set, site).map((value) => ({ value, shared: similarity(value, given) }));
    const best = ranked.reduce((max, { shared }) => Math.max(max, shared), 0);
    return ranked.filter(({ shared }) => shared === best).map(({ value }) => value);
  }

  /** Yields the values, each on top of the stack of choices. */
  *#record(values: Iterable<Value>): Iterable<Value> {
    for (const value of values) {
      if (this.#isStopped) return;
      spend(ticks.choice);
      this.#choicesLeft--;
      this.#values.push(value);
      yield value;
      this.#values.pop();
    }
  }

  /** Like `#record`, in random order and within the limit on choices. */
  *#shuffle(elements: readonly Value[]): Iterable<Value> {
    spend(ticks.choice + (elements.length >> 3));
    const rest = elements.slice();
    for (let left = rest.length; left > 0 && !this.#isStopped; left--) {
      if (this.#choicesLeft-- <= 0) return void this.sampledSets++;
      const i = this.below(left);
      this.#values.push(rest[i]);
      yield rest[i];
      this.#values.pop();
      rest[i] = rest[left - 1];
    }
  }

  /** Chooses from a wide set. A few random draws usually succeed. Enumeration follows if it is affordable, for guards
   *  that few elements satisfy. */
  *#sample(set: AnySet, site: Site): Iterable<Value> {
    yield* this.#record(this.candidates.filter((value) => isMember(value, set, site)));
    yield* this.#record(this.draws(set, site));
    if (this.#isStopped) return;
    if (set.kind === "set" || set.size <= this.#choicesLeft) yield* this.#shuffle(elementsOf(set, site));
    else this.sampledSets++;
  }
}

/** Tests membership; false for a value that cannot be compared with the elements. */
export function isMember(value: Value, set: AnySet, site: Site): boolean {
  if (set.kind === "set") return set.elements.some((element) => equalValues(element, value));
  return attempt(
    () => set.has(value, site),
    () => false, // a value of another kind
  );
}

/** Like `sharedParts`, but matches the fields of records by name. */
function sharedFields(a: Value, b: Value): number {
  if (typeof a !== "object" || typeof b !== "object" || a.kind !== "record" || b.kind !== "record")
    return sharedParts(a, b);
  const positions = a.fields.map((field) => b.fields.indexOf(field));
  return positions.filter((at, i) => at >= 0 && equalValues(a.values[i], b.values[at])).length;
}

/** Counts the equal fields of two records or tuples, such as two messages that differ only in their term. */
function sharedParts(a: Value, b: Value): number {
  if (typeof a !== "object" || typeof b !== "object" || !isFunction(a) || !isFunction(b)) return 0;
  const [left, right] = [rangeList(a), rangeList(b)];
  return left.length === right.length ? left.filter((part, i) => equalValues(part, right[i])).length : 0;
}
