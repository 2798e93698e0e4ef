import { tuning } from "../../runtime/index.ts";
import { EncodedStep, encodeTransition, type StepRequest } from "./encoded-step.ts";
import { PortableStep, sourceOf } from "./portable-step.ts";

interface Stored {
  /** The encoding and the limits. */
  readonly settings: string;
  /** Null if it serves every size: it has left nothing out, and has not failed. */
  readonly size: number | null;
  readonly portable: PortableStep | null;
  /** The number of terms now, and before any lemma was encoded. */
  readonly terms: () => number;
  readonly firstTerms: number;
  /** The step of the latest borrower; null if this run has not used it. */
  lent: EncodedStep | null;
  /** The number of runs that have begun since it was encoded. */
  readonly age: number;
}

/**
 * Lends encoded steps; see NOTE(shared step). An induction without a store has one of its own, so the validation of a
 * certificate borrows from nobody.
 *
 * Invariant: apart from the step that was lent last, the steps have at most `tuning.induction.step.maxTerms` terms.
 */
export class StepStore {
  /** Whether a step of an earlier run was lent in this one. Such a run must not answer `proved`. */
  hasLentOld = false;
  /** The least recently used first. */
  #stored: readonly Stored[] = [];
  readonly #crossesPrograms: boolean;

  /** `crossesPrograms`: a step also serves other programs with the same types and Next. It cannot exclude deadlock there. */
  constructor(crossesPrograms = false) {
    this.#crossesPrograms = crossesPrograms;
  }

  /** Returns a stored step that serves the request, or else encodes one. */
  borrow(request: StepRequest): EncodedStep {
    const { machine, size } = request;
    const settings = JSON.stringify([request.encoding, machine.limits, size > 0]);
    const fitting = this.#stored.filter(
      (one) => tuning.induction.step.isShared === 1 && one.settings === settings && (one.size ?? size) === size,
    );
    const same = fitting.find(({ lent }) => lent?.isFor(request));
    if (same?.lent != null) return this.#lend(same, same.lent);
    // a profile has to show the cost of Next
    const source = this.#crossesPrograms && machine.profiler === null ? sourceOf(request) : null;
    const similar = source && fitting.find(({ portable }) => portable?.fits(source, machine));
    if (source !== null && similar?.portable != null)
      return this.#lend(similar, similar.portable.stepFor(request, source));
    const transition = encodeTransition(request);
    const { terms } = machine.m;
    const isForAnySize = machine.omissions.length === 0 && !(transition.next instanceof Error);
    const stored: Stored = {
      settings,
      size: isForAnySize ? null : size,
      portable: source && PortableStep.of(source, machine, transition),
      terms: sizeOf(terms),
      firstTerms: terms.size,
      lent: null,
      age: 0,
    };
    return this.#lend(stored, new EncodedStep(request, transition));
  }

  /** Starts another run. It drops the steps that the last run has not used, and those whose tables have filled up with
   *  the terms of old lemmas. */
  beginRun(): void {
    const { growth, slack, maxTerms, maxRuns } = tuning.induction.step;
    this.hasLentOld = false;
    this.#stored = this.#stored
      .filter(({ portable, lent, age }) => portable !== null && lent !== null && age < maxRuns)
      .filter(({ terms, firstTerms }) => terms() <= Math.min(maxTerms, growth * firstTerms + slack))
      .map((one) => ({ ...one, lent: null, age: one.age + 1 }));
  }

  /** Forgets all steps. */
  clear(): void {
    this.hasLentOld = false;
    this.#stored = [];
  }

  #lend(stored: Stored, step: EncodedStep): EncodedStep {
    stored.lent = step;
    this.hasLentOld ||= stored.age > 0;
    step.machine.profiler?.attach(stored.terms);
    let room: number = tuning.induction.step.maxTerms;
    const others = this.#stored.filter((one) => one !== stored).toReversed();
    this.#stored = [...others.filter(({ terms }) => (room -= terms()) >= 0).toReversed(), stored];
    return step;
  }
}

/** A closure inside `borrow` would keep the request, and with it the whole program, alive. */
const sizeOf = (table: { readonly size: number }) => (): number => table.size;
