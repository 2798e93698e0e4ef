import { makeSet, type Value } from "../../core/value/index.ts";
import { type Choices, Sampler, StepSampler } from "../../semantics/evaluator/index.ts";
import type { Site } from "../../semantics/evaluator/runtime/failure.ts";
import type { AnySet } from "../../semantics/evaluator/runtime/lazy-sets.ts";
import { isNarrow } from "../../semantics/evaluator/runtime/sampler.ts";
import { isMember } from "../../semantics/evaluator/runtime/step-sampler.ts";

/** A `StepSampler` that can also search all choices, with given values in place of each wide set. */
export class CandidateSampler extends StepSampler {
  #candidates: readonly Value[] | null = null;

  override begin(maxChoices: number, candidates: readonly Value[] | null = null): void {
    super.begin(maxChoices);
    this.#candidates = candidates;
  }

  override choices(set: AnySet, site: Site): Iterable<Value> {
    if (this.#candidates === null || isNarrow(set)) return super.choices(set, site);
    return super.choices(makeSet(this.#candidates.filter((value) => isMember(value, set, site))), site);
  }
}

/** Makes exactly the recorded choices, so that nothing is evaluated but the path to one successor. */
export class ScriptedSampler extends Sampler {
  /** The indices of the values since `follow` that came from wide sets. */
  wide: number[] = [];
  #script: Choices = { values: [], branches: [] };
  #values = 0;
  #branches = 0;
  readonly #onChoice: (value: Value) => void;

  constructor(onChoice: (value: Value) => void) {
    super(0);
    this.#onChoice = onChoice;
  }

  /** Precondition: the choices were recorded in the same state, for the same action. */
  follow(script: Choices): void {
    this.#script = script;
    this.#values = 0;
    this.#branches = 0;
    this.wide = [];
  }

  override *branches(): Iterable<number> {
    const branch = this.#script.branches.at(this.#branches++);
    if (branch !== undefined) yield branch;
    this.#branches--;
  }

  override *choices(set: AnySet, site: Site): Iterable<Value> {
    const value = this.#script.values.at(this.#values);
    if (value === undefined || !isMember(value, set, site)) return;
    if (!isNarrow(set)) this.wide.push(this.#values);
    this.#onChoice(value);
    this.#values++;
    yield value;
    this.#values--;
  }
}
