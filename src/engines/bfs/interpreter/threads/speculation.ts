import type { Expander } from "../../../shared/states/expander.ts";
import type { SharedSearch } from "../../../shared/states/shared-search.ts";
import { emptyTally, type Tally } from "../../../shared/states/tally.ts";
import type { FingerprintSet } from "../../store/fingerprint-set.ts";
import type { NewStates } from "../../store/state-store.ts";
import { CandidateTable } from "./candidate-table.ts";

/** The settings of a speculative round, as plain data. */
export interface SpeculativeRound {
  /** The memory of the `CandidateTable`. */
  readonly table: Int32Array;
  /** The bytes of candidates at which a thread takes no further batch. A single batch with as many is abandoned. */
  readonly maxBytes: number;
}

/** The result of a batch that was expanded to its end without an error. */
export interface ExpandedBatch {
  /** Its index in the round. */
  readonly index: number;
  /** The successors that may be new, in the order of their generation. The number of each is the label of its action. */
  readonly candidates: NewStates;
  /** It counts every candidate as a new state. */
  readonly tally: Tally;
}

/** Thrown through the evaluator to give up a batch. */
class Abandoned {}

/**
 * NOTE(speculation): under a VIEW, the first state that is found with a fingerprint represents all others, so the result
 * depends on the order of the insertions. Threads therefore only read the fingerprint set during a round. They check and
 * encode each successor that may be new, a *candidate*, and count each batch separately. The coordinator then commits the
 * batches in the order of the queue, up to the first that is unfinished, and keeps the first candidate of each
 * fingerprint. The queue and all counts are thus those of one thread (compare deterministic reservations: Blelloch,
 * Fineman, Gibbons and Shun, PPoPP 2012).
 *
 * An error may belong to a candidate that will be dropped, or follow another error. So a thread abandons a batch with an
 * error, and the coordinator expands that batch again, alone. Precondition: evaluation has no effects (`needsOneThread`).
 *
 * This class is one thread's part of one round; `OrderedCommit` is the coordinator's.
 */
export class Speculation {
  readonly expanded: ExpandedBatch[] = [];
  readonly #table: CandidateTable;
  readonly #maxBytes: number;
  readonly #set: FingerprintSet;
  readonly #shared: SharedSearch;
  readonly #expander: Expander;
  #batch = -1;
  #tally: Tally;
  /** Bytes of the candidates in `expanded`. */
  #bytes = 0;

  constructor(round: SpeculativeRound, set: FingerprintSet, shared: SharedSearch, expander: Expander) {
    this.#table = new CandidateTable(round.table);
    this.#maxBytes = round.maxBytes;
    this.#set = set;
    this.#shared = shared;
    this.#expander = expander;
    this.#tally = expander.tally;
  }

  begin(batch: number): void {
    this.#batch = batch;
    this.#tally = emptyTally(this.#tally.possible.length);
  }

  /** Whether a state with this fingerprint may be new. */
  isCandidate(low: number, high: number): boolean {
    const set = this.#set;
    return !set.isInTable(low, high) && this.#table.add(low, high, this.#batch) && !set.isSpilled(low, high);
  }

  /** Expands a state by `expand`, which returns whether it found no error. Returns false if the batch is abandoned. */
  attempt(expand: () => boolean): boolean {
    const { tally } = this.#expander;
    this.#expander.tally = this.#tally;
    try {
      if (expand() && this.#tally.violations === 0) return true;
    } catch (thrown) {
      if (!(thrown instanceof Abandoned)) throw thrown;
    } finally {
      this.#expander.tally = tally;
    }
    this.#shared.abandon(this.#batch);
    return false;
  }

  /** Called within `attempt`, with the bytes of the batch's candidates. Abandons a batch that is too large, or that can
   *  no longer be committed. */
  poll(bytes: number): void {
    if (bytes >= this.#maxBytes || this.#shared.firstAbandoned < this.#batch) throw new Abandoned();
  }

  /** Records the result of the batch; `bytes` is the size of its candidates. */
  finish(bytes: number, candidates: NewStates): void {
    this.expanded.push({ index: this.#batch, candidates, tally: this.#tally });
    this.#bytes += bytes;
    if (this.#bytes >= this.#maxBytes) this.#shared.endClaims();
  }
}
