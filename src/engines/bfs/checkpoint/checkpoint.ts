// Saves and restores the state of a breadth-first search. A checkpoint consists of the queue, the links (each visited
// state's fingerprint and predecessor), and the dictionaries of values that queued states refer to. Visited states
// themselves are stored only as a part of the state graph, for temporal properties.
import type { Diagnostic } from "../../../core/diagnostic/diagnostic.ts";
import { printValue } from "../../../core/value/print.ts";
import type { Value } from "../../../core/value/value.ts";
import type { Registers } from "../../../semantics/evaluator/index.ts";
import type { Aspect } from "../../shared/states/aspect.ts";
import type { Counts } from "../../shared/states/counters.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import { sharedBuffer } from "../../shared/states/shared-buffer.ts";
import type { SharedSearch } from "../../shared/states/shared-search.ts";
import type { QueueSample } from "../store/queue-sample.ts";
import { ByteReader, ByteWriter } from "../store/byte-writer.ts";
import { fingerprintsOf, linkBytes } from "../store/predecessors.ts";
import type { QueueFormat } from "../store/queue-format.ts";
import { BatchReader, BatchWriter, type QueuedBatch } from "../store/state-batches.ts";
import { StateCodec } from "../store/state-codec.ts";
import type { StateGraph } from "../store/state-graph.ts";
import { batchesIn, partsOf } from "../store/state-queue.ts";
import type { StateStore } from "../store/state-store.ts";
import type { Fingerprints } from "../../shared/states/state-identity.ts";
import type { ExploreResult } from "../explore-result.ts";
import type { Violation } from "../store/violations.ts";
import type { Disk, StoredFile } from "../disk/disk.ts";
import { type GraphFiles, restoreGraph, saveGraph } from "../store/graph-files.ts";

/**
 * The state of a search between two rounds, as plain data. It depends on neither the memory budget nor the number of
 * threads.
 */
export interface Checkpoint {
  /** The part of the problem that is being searched. */
  readonly aspect: Aspect;
  /** Visited states are not stored, so a search keeps its fingerprint functions to its end. */
  readonly fingerprints: Fingerprints;
  /** See `StateIdentity.seed`. */
  readonly hashSeed: number;
  /** The variables of NOTE(completed view); absent under the declared VIEW. */
  readonly addedToView?: readonly number[] | undefined;
  /** The result of the finished search under the declared VIEW that this one follows. */
  readonly counted?: ExploreResult | undefined;
  /** Whether it follows NOTE(twins). */
  readonly usesTwins?: boolean | undefined;
  /** The depth of the current level, in steps. */
  readonly steps: number;
  /** The value of `TLCGet("diameter")`. */
  readonly diameter: number;
  /** The factor by which the levels have lately grown. */
  readonly growth: number;
  /** The value of `TLCGet("stats").initial`, if it is known. */
  readonly initial?: number | undefined;
  /** The number of queued states. */
  readonly queue: number;
  /** The number of expanded states, for NOTE(audit). */
  readonly expanded: number;
  readonly counts: Counts;
  /** Whether more than one thread has expanded states. */
  readonly isShared: boolean;
  readonly violations: readonly Violation[];
  readonly warnings: readonly Diagnostic[];
  readonly files: CheckpointFiles;
  /** A later checkpoint of a search that could not go on. Its files stay until this search has passed it. */
  readonly outgrown?: Checkpoint | undefined;
  /** The finished search under a VIEW or SYMMETRY that this one follows; see `checkpointsOfBoth`. */
  readonly reduced?: Checkpoint | undefined;
}

export interface CheckpointFiles {
  readonly links: readonly StoredFile[];
  /** The queue: the rest of the current level, and the next level. */
  readonly current: readonly StoredFile[];
  readonly next: readonly StoredFile[];
  /** The dictionaries that queued states refer to, and the registers of TLCSet. */
  readonly values: StoredFile;
  /** Present if the search is compiled. Its queue then refers to these features, and to no dictionary. */
  readonly features?: StoredFile;
  /** The sample of NOTE(audit), in the format of the queue, if the search has one. */
  readonly sample?: { readonly file: StoredFile; readonly stride: number } | undefined;
  /** Present if the search builds the state graph. */
  readonly graph?: GraphFiles | undefined;
}

/** The queue of a compiled search, which is stored as it is. */
export interface CompiledQueue extends QueueFormat {
  readonly features: () => Value;
  /** Throws `CannotResume` if a restored batch does not have the fingerprints of its links. */
  readonly verify: (batch: QueuedBatch) => void;
}

/** Thrown if a checkpoint cannot be resumed; the message gives the reason. */
export class CannotResume extends Error {}

/** The checkpoints of one model. */
export interface Checkpoints {
  readonly disk: Disk;
  /** The checkpoint to resume from. */
  readonly saved: Checkpoint | null;
  /** The digest of each data file that any thread has read. */
  readonly dataFiles: Map<string, string>;
  /** Whether it is time for the next periodic checkpoint. */
  isDue(): boolean;
  /** `write` writes the files. It is not called if another search has got further. With `second`, the result becomes the
   *  `reduced` part of that checkpoint. */
  save(write: () => Checkpoint, second?: Checkpoint): void;
  /** Makes the checkpoint of a compiled search the `outgrown` one of the next. */
  keepUntilPassed(): void;
  /** Removes the checkpoint; with `fingerprints`, only if it has those. */
  discard(fingerprints?: Fingerprints): void;
  /** Reports that the search has been restored. */
  resumed(checkpoint: Checkpoint): void;
}

/** The parts of a search that a checkpoint has in files. */
export interface Stored {
  readonly store: StateStore;
  readonly queue: CompiledQueue | undefined;
  readonly sample: QueueSample | null;
  readonly graph: StateGraph | null;
}

/** Writes the parts of the store that are not on disk yet. The fingerprint set is left out: the links contain it. */
export function saveStore({ store, queue, sample, graph }: Stored, registers: Registers, disk: Disk): CheckpointFiles {
  store.flush(disk);
  const pairs = [...registers.values()].flatMap(({ key, value }) => [key, value]);
  const values = disk.write("values", encodeValues(store.codec, pairs));
  const features = queue && disk.write("values", [valueToBytes(queue.features())]);
  const drawn =
    sample === null ? undefined : { file: disk.write("queue", partsOf(sample.states)), stride: sample.stride };
  // a copy, since a later checkpoint may list this one when the store has spilled further links
  const links = [...store.predecessors.files];
  const [current, next] = [store.current.files, store.next.files];
  return { links, current, next, values, features, sample: drawn, graph: graph ? saveGraph(graph, disk) : undefined };
}

/** Encodes a value with a dictionary of its own, so that any run or thread can read it. */
export function valueToBytes(value: Value): Uint8Array {
  const writer = new ByteWriter();
  for (const part of encodeValues(new StateCodec(0, 1, { keepsLog: true }), [value])) writer.append(part);
  return writer.take();
}

export const valueOfBytes = (bytes: Uint8Array): Value => decodeValues(bytes).values[0];

/** Returns the value that `CompiledQueue.features` gave. */
export const readFeatures = (file: StoredFile, disk: Disk): Value => valueOfBytes(disk.read(file));

/** Fills an empty store, and the registers. Yields after each file, so that the caller can check its limits. */
export function* restoreStore(
  { store, queue, sample, graph }: Stored,
  files: CheckpointFiles,
  { problem, evaluator }: SearchTools,
  disk: Disk,
): Generator<void> {
  store.reserve(files.links.reduce((sum, { bytes }) => sum + bytes / linkBytes, 0));
  for (const file of files.links) {
    store.insertAll(fingerprintsOf(disk.read(file)));
    store.predecessors.appendFile(file);
    yield;
  }
  const { codec, values } = decodeValues(disk.read(files.values));
  for (let i = 0; i < values.length; i += 2)
    evaluator.registers.set(printValue(values[i]), { key: values[i], value: values[i + 1] });
  const writer = new BatchWriter(store.codec);
  const state: Value[] = problem.program.variables.map(() => false);
  const restored = (batch: QueuedBatch): readonly QueuedBatch[] =>
    queue === undefined ? recode(batch, codec, writer, state) : [batch];
  if (files.sample !== undefined)
    sample?.restore([...batchesIn(disk.read(files.sample.file))].flatMap(restored), files.sample.stride);
  if (graph !== null) {
    if (files.graph === undefined) throw new CannotResume("it has no state graph for the temporal properties");
    yield* restoreGraph(graph, files.graph, disk, queue === undefined ? restored : null);
  }
  for (const level of ["current", "next"] as const) {
    for (const file of files[level]) {
      for (const batch of batchesIn(disk.read(file))) {
        queue?.verify(batch);
        for (const one of restored(batch)) store[level].push(one);
      }
      disk.remove(file);
      store.trim();
      yield;
    }
  }
}

/** Re-encodes a queued batch, because its references to dictionaries depend on the threads of the run that wrote it. */
function recode(
  batch: QueuedBatch,
  savedCodec: StateCodec,
  writer: BatchWriter,
  state: Value[],
): readonly QueuedBatch[] {
  const reader = new BatchReader();
  for (reader.open(batch); reader.left > 0; writer.add(0, state)) {
    reader.next();
    savedCodec.readState(reader.bytes, reader.at, state);
  }
  let end = batch.first;
  return writer.take().map(({ bytes, count }) => {
    end += count;
    return { first: end - count, count, bytes };
  });
}

/** Yields the file of values: some values, then each thread's dictionary. Trailing zeros of a buffer are left out. */
function* encodeValues(codec: StateCodec, values: readonly Value[]): Generator<Uint8Array> {
  const writer = new ByteWriter();
  // the values are encoded first, since that may extend the dictionary
  for (const value of values) codec.writeValue(value, writer);
  writer.block(writer.take());
  const logs = codec.logs();
  writer.count(logs.length);
  for (const buffers of logs.flatMap(({ pages, index }) => [pages, index])) {
    writer.count(buffers.length);
    for (const bytes of buffers.map((buffer) => new Uint8Array(buffer))) {
      writer.count(bytes.length);
      writer.block(bytes.subarray(0, bytes.findLastIndex((byte) => byte !== 0) + 1));
      yield writer.take();
    }
  }
  yield writer.take();
}

/** Returns the values, and a codec that reads the states of the run that wrote the file. */
function decodeValues(file: Uint8Array): { readonly codec: StateCodec; readonly values: readonly Value[] } {
  const reader = new ByteReader(file, 0);
  const encoded = new ByteReader(reader.block(), 0);
  const threads = reader.count();
  const buffers = (): readonly SharedArrayBuffer[] =>
    Array.from({ length: reader.count() }, () => {
      const buffer = sharedBuffer(reader.count());
      new Uint8Array(buffer).set(reader.block());
      return buffer;
    });
  const codec = new StateCodec(-1, threads);
  for (let thread = 0; thread < threads; thread++) codec.learn(thread, { pages: buffers(), index: buffers() });
  const values: Value[] = [];
  while (encoded.at < encoded.bytes.length) values.push(codec.readValue(encoded));
  return { codec, values };
}

/** Returns the seed of a search's fingerprints: that of its checkpoint, if it resumes one. */
export const hashSeedOf = (
  checkpoints: Checkpoints | undefined,
  options: { readonly hashSeed?: number },
): number | undefined => (checkpoints?.saved ?? options).hashSeed;

/** Returns the totals with which a search begins. */
export function totalsOf(saved: Checkpoint | null | undefined): Totals {
  const { generated = 0, distinct = 0 } = saved?.counts ?? {};
  return { generated, distinct, expanded: saved?.expanded ?? 0 };
}

type Totals = Pick<SharedSearch, "generated" | "distinct" | "expanded">;
