// The cross-check needs the table as one thread would have it before a state. It runs before the owners decide, while the
// helpers expand later batches. So it adds the earlier candidates of the run itself, and checks the owners afterwards.
import type { FingerprintSet } from "../store/fingerprint-set.ts";
import type { IsKnown } from "./cross-check.ts";
import { Disagreement } from "./failures.ts";
import { decision, entryHigh, entryLow, entryMark, entryWords, partitionOf, type Slots } from "./threads/slots.ts";

/** The decisions about the candidates that the cross-check has met in one run of batches. */
export class ExpectedDecisions {
  readonly #slots: Slots;
  readonly #set: FingerprintSet;
  readonly #from: number;
  /** By the first word of an entry. */
  readonly #expected = new Map<number, number>();

  /** The run begins at the slot `from`. */
  constructor(slots: Slots, set: FingerprintSet, from: number) {
    this.#slots = slots;
    this.#set = set;
    this.#from = from;
  }

  /** Returns the test for the state of a slot whose first candidate has this index. Precondition: the slots up to that
   *  one are expanded, and not decided. */
  before(slot: number, candidate: number): IsKnown {
    const answers = new Map<string, boolean>();
    return (fingerprint) => {
      const answer = answers.get(fingerprint.join()) ?? this.#isKnown(slot, candidate, ...fingerprint);
      answers.set(fingerprint.join(), answer);
      return answer;
    };
  }

  /** Throws `Disagreement` unless the owners have decided as expected. */
  verify(): void {
    for (const [at, expected] of this.#expected)
      if ((this.#slots.words[at + entryMark] & 3) !== expected)
        throw new Disagreement("the threads did not keep the order of the queue");
  }

  #isKnown(last: number, candidate: number, low: number, high: number): boolean {
    const [slots, { words }, partition] = [this.#slots, this.#slots, partitionOf(high)];
    let isKnown = this.#set.has(low, high);
    let isTaken = isKnown;
    // the earlier batches cannot change the answer for a known fingerprint, and most are known
    for (let slot = isKnown ? last : this.#from; slot <= last; slot++) {
      const end = slots.startOf(slot, partition + 1);
      for (let at = slots.startOf(slot, partition); at < end; at += entryWords) {
        if (words[at + entryLow] !== low || words[at + entryHigh] !== high) continue;
        this.#expected.set(at, isTaken ? decision.known : decision.new);
        isTaken = true;
        isKnown ||= slot < last || words[at + entryMark] >> 2 < candidate;
      }
    }
    return isKnown;
  }
}
