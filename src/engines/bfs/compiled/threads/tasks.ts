// NOTE(one order): a group of batches takes three phases, each of independent tasks.
// 1. *Expand* a batch, check its candidates, and sort them by partition. The table does not change.
// 2. *Decide* a partition: its owner inserts the candidates in the order of the queue, and marks the new ones.
// 3. *Write* a batch: its new candidates become pieces of the queue, which the coordinator joins in their order.
// For a state graph, a fourth phase *connects* a batch: it looks up the numbers of the targets of its edges.
// Equal fingerprints share a partition, so the first in the queue wins. The states, their representatives under a VIEW,
// the counts and the trace are thus those of the interpreter with one worker, however many threads there are.
import { IntList } from "../../../../base/int-list.ts";
import { invariant } from "../../../../base/invariant.ts";
import { ticksSpent, uncounted } from "../../../../runtime/index.ts";
import { sharedBuffer } from "../../../shared/states/shared-buffer.ts";
import { ByteWriter } from "../../store/byte-writer.ts";
import { type FingerprintSet, partitions, prefetchCount } from "../../store/fingerprint-set.ts";
import type { QueuedBatch } from "../../store/state-batches.ts";
import type { ShardWork } from "../../store/state-store.ts";
import * as format from "../format.ts";
import { type AtomWords, EdgeWriter } from "../graph/edge-writer.ts";
import type { Expanded, Kernel } from "../kernel.ts";
import { RowWriter } from "../row-batches.ts";
import { type Decided, queueNew } from "../queue-new.ts";
import type { Disk } from "../../disk/disk.ts";
import { type FilePhase, writeFile } from "./file-tasks.ts";
import type { InvariantTasks } from "./invariant-tasks.ts";
import {
  decision,
  entryHigh,
  entryLow,
  entryMark,
  entryWords,
  neededBytes,
  partitionOf,
  Slots,
  type SlotMemory,
} from "./slots.ts";

/** So many tasks. The later phases of a run are for the slots `from` to `to`, without the latter. */
export type Phase =
  | { readonly kind: "expand"; readonly count: number }
  | {
      readonly kind: "decide" | "write" | "connect";
      readonly count: number;
      readonly from: number;
      readonly to: number;
    }
  | ShardWork
  | FilePhase;

/** Runs tasks in one thread. Only the interpreted invariants need the spec. */
export class Tasks {
  /** Undefined until there is a circuit. */
  kernel: Kernel | undefined;
  invariants: InvariantTasks | undefined;
  slots = new Slots({ buffer: sharedBuffer(0), slotBytes: 0 });
  #features = 0;
  readonly #set: FingerprintSet;
  readonly #fill: Disk["fill"] | undefined;
  readonly #edges: EdgeWriter | null;
  /** The entries that this task has added to the table, which the files may have. */
  readonly #added = new IntList();
  readonly #cursors = new Int32Array(partitions + 1);
  #isNew = new Uint8Array(0);
  readonly #rows = new ByteWriter();
  readonly #links = new ByteWriter();
  #pieces: number[] = [];
  readonly #writer = new RowWriter(
    () => this.#features,
    ({ words, count, links }) => {
      this.#rows.append(new Uint8Array(words.buffer, words.byteOffset, words.byteLength));
      this.#links.append(links);
      this.#pieces.push(count, words.length);
    },
  );

  /** `atoms` is null unless the search builds a state graph, and `fill` is undefined without a disk. */
  constructor(set: FingerprintSet, atoms: AtomWords | null, fill: Disk["fill"] | undefined) {
    this.#fill = fill;
    this.#set = set;
    this.#edges = atoms && new EdgeWriter(set, atoms);
  }

  /** `features` is at least the number that the states of the group have. */
  open(memory: SlotMemory, features: number): void {
    this.slots = new Slots(memory);
    this.#features = features;
  }

  /** Returns the ticks of the task. Timing decides which thread runs it, so they are not charged to this one. */
  run(phase: Phase, index: number): number {
    return uncounted(() => {
      const before = ticksSpent();
      if (phase.kind === "expand") this.#expand(index);
      else if (phase.kind === "decide") this.#decide(phase, index);
      else if (phase.kind === "write") this.#write(phase.from + index);
      else if (phase.kind === "connect") this.#connect(phase.from + index);
      else if (phase.kind === "file") this.#file(phase.files[index]);
      else this.#set[phase.kind](index);
      return ticksSpent() - before;
    });
  }

  #expand(slot: number): void {
    const { slots } = this;
    const batch = slots.batch(slot);
    const expanded = batch && this.kernel?.expand(batch, this.#set);
    if (batch === null || expanded == null || neededBytes(batch, expanded, this.#features) > slots.memory.slotBytes)
      return;
    this.#sortByPartition(slot, expanded.candidates);
    slots.putExpanded(slot, { ...expanded, isChecked: this.invariants?.holdIn(expanded).next().value === true });
  }

  /** A counting sort, which keeps the order within a partition. */
  #sortByPartition(slot: number, candidates: Int32Array): void {
    const [cursors, { words }] = [this.#cursors.fill(0), this.slots];
    for (let at = 0; at < candidates.length; at += format.candidateWords)
      if (candidates[at + format.candidateAction] !== format.excludedAction)
        cursors[partitionOf(candidates[at + format.candidateHigh]) + 1] += entryWords;
    const { first, starts } = this.slots.reserveEntries(slot, cursors.reduce((sum, count) => sum + count) / entryWords);
    cursors[0] = first;
    for (let partition = 0; partition < partitions; partition++) cursors[partition + 1] += cursors[partition];
    starts.set(cursors);
    for (let at = 0, index = 0; at < candidates.length; at += format.candidateWords, index++) {
      if (candidates[at + format.candidateAction] === format.excludedAction) continue;
      const high = candidates[at + format.candidateHigh];
      const entry = cursors[partitionOf(high)];
      cursors[partitionOf(high)] = entry + entryWords;
      words[entry + entryLow] = candidates[at + format.candidateLow];
      words[entry + entryHigh] = high;
      words[entry + entryMark] = 4 * index + decision.open;
    }
  }

  /** Each task owns whole shards. It stops when one is full, and the phase is repeated once there is room. */
  #decide({ count, from, to }: Extract<Phase, { from: number }>, task: number): void {
    const [{ slots }, set, width] = [this, this.#set, partitions / count];
    set.isFull = false;
    this.#added.length = 0;
    for (let slot = from; slot < to && !set.isFull; slot++) {
      const [start, end] = [slots.startOf(slot, task * width), slots.startOf(slot, (task + 1) * width)];
      slots.countNew(slot, this.#insert(start, end));
    }
    for (const at of set.spilledAmong(slots.words, this.#added.words())) {
      slots.words[at + entryMark] += decision.known - decision.new;
      slots.countNew(slots.slotOf(at), -1);
    }
  }

  /** Decides the open entries between two words by the table alone, and returns the number of new ones. */
  #insert(start: number, end: number): number {
    const [{ words }, set, added] = [this.slots, this.#set, this.#added];
    const before = added.length;
    for (let at = start, prefetched = start; at < end && !set.isFull; at += entryWords) {
      if ((words[at + entryMark] & 3) !== decision.open) continue;
      if (at >= prefetched) {
        prefetched = Math.min(end, at + prefetchCount * entryWords);
        set.prefetch(words, at, prefetched, entryWords);
      }
      const isNew = set.insertInTable(words[at + entryLow], words[at + entryHigh], 0);
      words[at + entryMark] += isNew ? decision.new : decision.known;
      if (isNew) added.push(at);
    }
    return added.length - before;
  }

  #write(slot: number): void {
    const [{ slots }, writer] = [this, this.#writer];
    const [batch, expanded] = this.#resultOf(slot);
    const { waiting, number } = slots.destination(slot);
    const { candidates, differences, generated, taken } = expanded;
    const count = candidates.length / format.candidateWords;
    const decided = { candidates, isNew: this.#marksOf(slot, count), first: batch.first };
    const tally = { distinct: 0, found: Array<number>(taken.length).fill(0), degrees: [0] };
    this.#rows.reset();
    this.#links.reset();
    this.#pieces = [];
    writer.open(differences);
    writer.writePieces(waiting, () => queueNew(decided, 0, count, writer, tally));
    const rows = new Uint16Array(this.#rows.bytes.buffer, 0, this.#rows.at / 2);
    const output = { rows, links: this.#links.bytes.subarray(0, this.#links.at), pieces: this.#pieces };
    slots.putWritten(slot, output, { ...tally, generated: sumOf(generated) });
    if (this.#set.isNumbered) this.#number(decided, number);
  }

  /** Gives the new candidates consecutive numbers. */
  #number({ candidates, isNew }: Decided, first: number): void {
    for (let at = 0, index = 0, number = first; at < candidates.length; at += format.candidateWords, index++)
      if (isNew[index] === 1)
        this.#set.renumber(candidates[at + format.candidateLow], candidates[at + format.candidateHigh], number++);
  }

  #connect(slot: number): void {
    invariant(this.#edges !== null, "only a graph has edges");
    this.slots.putEdges(slot, this.#edges.finish(this.#resultOf(slot)[1]));
  }

  #file(file: FilePhase["files"][number]): void {
    invariant(this.#fill !== undefined, "a search that spills has a disk");
    writeFile(file, this.slots.memory.buffer, this.#fill);
  }

  #resultOf(slot: number): readonly [QueuedBatch, Expanded] {
    const [batch, expanded] = [this.slots.batch(slot), this.slots.expanded(slot)];
    invariant(batch !== null && expanded !== null, "a batch is expanded before it is decided");
    return [batch, expanded];
  }

  #marksOf(slot: number, candidates: number): Uint8Array {
    const { slots } = this;
    const { words } = slots;
    if (this.#isNew.length < candidates) this.#isNew = new Uint8Array(2 * candidates);
    const isNew = this.#isNew.fill(0, 0, candidates);
    for (let at = slots.startOf(slot, 0), end = slots.startOf(slot, partitions); at < end; at += entryWords)
      isNew[words[at + entryMark] >> 2] = (words[at + entryMark] & 3) === decision.new ? 1 : 0;
    return isNew;
  }
}

function sumOf(numbers: Int32Array): number {
  let sum = 0;
  for (let i = 0; i < numbers.length; i++) sum += numbers[i];
  return sum;
}
