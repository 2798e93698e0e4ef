import { addCounts, type Counts } from "../../../shared/states/counters.ts";
import type { SearchTools } from "../../../shared/states/search-tools.ts";
import { countsOf, emptyTally, type Tally } from "../../../shared/states/tally.ts";
import { ByteReader, ByteWriter } from "../../store/byte-writer.ts";
import { writeLink } from "../../store/predecessors.ts";
import { BatchReader, BatchWriter, type QueuedBatch } from "../../store/state-batches.ts";
import type { NewStates, StateStore } from "../../store/state-store.ts";
import { CandidateTable } from "./candidate-table.ts";
import type { ExpandedBatch, SpeculativeRound } from "./speculation.ts";

/** One thread's result of a speculative round. Its `counts` only name the action of each label. */
export interface ThreadResult {
  readonly expanded: readonly ExpandedBatch[];
  readonly counts: Counts;
}

/** A candidate with its link takes at least about this many bytes. */
const bytesPerCandidate = 32;
/** With eager threads the table is tiny, so that small models have duplicates to drop. */
const eagerSlots = 2;

/** The coordinator's part of NOTE(speculation): commits the results of rounds in the order of the queue. */
export class OrderedCommit {
  /** The sum of the committed counts; empty before the first round. */
  counts: readonly Counts[] = [];
  readonly #tools: SearchTools;
  readonly #store: StateStore;
  readonly #makeRoom: () => void;
  readonly #table: CandidateTable;
  readonly #batches: BatchWriter;
  readonly #links = new ByteWriter();
  /** The shared totals before the round, which its threads advance only to report progress. */
  #before = { generated: 0, distinct: 0, expanded: 0 };
  /** The number of batches that the coordinator must expand alone before the next speculative round. */
  #serialBatches = 0;
  #backoff = 1;

  /** `makeRoom` is called when the fingerprint set is full. */
  constructor(tools: SearchTools, store: StateStore, makeRoom: () => void, eagerThreads: boolean) {
    this.#tools = tools;
    this.#store = store;
    this.#makeRoom = makeRoom;
    const slots = (tools.facts.shared.threads * store.maxOutputBytes) / bytesPerCandidate;
    this.#table = CandidateTable.withSlots(eagerThreads ? eagerSlots : slots);
    this.#batches = new BatchWriter(store.codec, eagerThreads);
  }

  get bytes(): number {
    return this.#table.memory.byteLength;
  }

  /** Returns how many batches the coordinator must now expand alone; 0 if the round may be speculative. */
  takeSerialBatches(): number {
    const count = this.#serialBatches;
    this.#serialBatches = 0;
    return count;
  }

  beginRound(): SpeculativeRound {
    const { generated, distinct, expanded } = this.#tools.facts.shared;
    this.#before = { generated, distinct, expanded };
    this.#table.clear();
    return { table: this.#table.memory, maxBytes: this.#store.maxOutputBytes };
  }

  /** Queues the new states of the round's batches, up to the first unfinished one, and puts the other batches back.
   *  `level` is that of the new states. */
  commit(batches: readonly QueuedBatch[], results: readonly ThreadResult[], level: number): void {
    const { facts } = this.#tools;
    const tallies = results.map(({ counts }) => emptyTally(counts.possible.length));
    const byIndex = new Map(
      results.flatMap(({ expanded }, i) => expanded.map((e) => [e.index, [e, tallies[i]]] as const)),
    );
    let { generated, distinct, expanded } = this.#before;
    let done = 0;
    try {
      for (let entry = byIndex.get(0); entry !== undefined; entry = byIndex.get(++done)) {
        const [result, tally] = entry;
        addSteps(tally, result.tally);
        this.#keepNewStates(batches[done], result.candidates, tally);
        expanded += batches[done].count;
      }
    } finally {
      // the statistics must add up even if the fingerprint set has run out of memory
      this.#store.add({ batches: this.#batches.take(), links: this.#links.take() });
      for (const tally of tallies) {
        generated += tally.generated;
        distinct += tally.distinct;
      }
      facts.shared.restore(generated, distinct, expanded);
      if (distinct > this.#before.distinct) facts.diameter = Math.max(facts.diameter, level);
      this.counts = [addCounts([...this.counts, ...tallies.map((t, i) => countsOf(t, results[i].counts.actions))])];
    }
    this.#store.current.putBack(batches.slice(done));
    this.#planSerialBatches(done, batches.length);
  }

  /** The coordinator expands an abandoned batch, or the first if none was finished, so the search always advances. Where
   *  that recurs at once, as among many violations, it expands twice as many batches each time. */
  #planSerialBatches(committed: number, all: number): void {
    const { firstAbandoned, threads } = this.#tools.facts.shared;
    if (committed >= Math.min(threads, all)) this.#backoff = 1;
    if (committed > 0 && committed !== firstAbandoned) return;
    this.#serialBatches = this.#backoff;
    this.#backoff = Math.min(2 * this.#backoff, all);
  }

  /** Inserts the candidates of a batch into the fingerprint set, and keeps and counts those that are new. */
  #keepNewStates({ first, count }: QueuedBatch, candidates: NewStates, tally: Tally): void {
    const { set } = this.#store;
    const links = new ByteReader(candidates.links, 0);
    const reader = new BatchReader();
    const degrees = new Int32Array(count);
    for (const batch of candidates.batches) {
      for (reader.open(batch); reader.left > 0;) {
        reader.next();
        const low = links.word();
        const high = links.word();
        const parent = links.position() - 1;
        const isNew = set.insert(low, high, 0) === 0;
        if (set.isFull) this.#makeRoom();
        if (!isNew) continue;
        this.#batches.open(0).append(reader.values);
        this.#batches.close();
        writeLink(this.#links, low, high, parent);
        degrees[parent - first]++;
        tally.distinct++;
        tally.found[reader.state] = (tally.found[reader.state] ?? 0) + 1;
      }
    }
    for (const degree of degrees) tally.degrees[degree] = (tally.degrees[degree] ?? 0) + 1;
  }
}

/** Adds the counts that do not depend on which successors are new. */
function addSteps(sum: Tally, { generated, cut, taken, possible }: Tally): void {
  sum.generated += generated;
  sum.cut ||= cut;
  taken.forEach((count, label) => (sum.taken[label] = (sum.taken[label] ?? 0) + count));
  possible.forEach((count, i) => {
    if (count !== null) sum.possible[i] = (sum.possible[i] ?? 0) + count;
  });
}
