// Shares the tasks of a phase between the coordinator and its helpers. The coordinator can run all of them itself, so it
// waits only for tasks that a helper has claimed, and never for a helper to start.
import { invariant } from "../../../../base/invariant.ts";
import { tuning } from "../../../../runtime/index.ts";
import { markPhase } from "../../../../runtime/mark-phase.ts";
import { residentHeadroom } from "../../../../runtime/memory.node.ts";
import { nextTurn } from "../../../../runtime/next-turn.ts";
import { threadsAtOnce } from "../../../../runtime/threads-at-once.node.ts";
import { sharedBuffer } from "../../../shared/states/shared-buffer.ts";
import { DiskFailure } from "../../disk/disk.ts";
import type { BreadthFirstSettings } from "../../explore-options.ts";
import type { SetMemory } from "../../store/fingerprint-set.ts";
import type { HelperThread } from "../../expansion/helper-thread.ts";
import type { QueuedBatch } from "../../store/state-batches.ts";
import type { StateStore } from "../../store/state-store.ts";
import type { AtomWords } from "../graph/edge-writer.ts";
import { type Expanded, Kernel, type KernelCode } from "../kernel.ts";
import type { InvariantRequest, InvariantTasks } from "./invariant-tasks.ts";
import type { SlotMemory, Slots } from "./slots.ts";
import { done, open, TaskBoard } from "./task-board.ts";
import { type Phase, Tasks } from "./tasks.ts";

/** The resident memory of a helper that has no spec, without its kernel. */
const megabytesPerKernelThread = 24;

/** A phase for a helper, with the circuit, the table and the invariants if they are new to it. */
export interface PhaseRequest {
  readonly phase: Phase;
  readonly board: Int32Array;
  readonly thread: number;
  readonly slots: SlotMemory;
  readonly features: number;
  readonly atoms: AtomWords | null;
  readonly circuit?: { readonly code: KernelCode; readonly words: Int32Array; readonly maxStepBytes: number };
  readonly table?: SetMemory;
  readonly invariants?: InvariantRequest;
}

/** The size of a helper's kernel, or the error after which it runs no further task. */
export type HelperNews =
  | { readonly kind: "kernel"; readonly bytes: number }
  | { readonly kind: "failed"; readonly error: unknown; readonly disk: string | null };

interface Helper {
  readonly thread: HelperThread;
  /** Null while it works. */
  lost: { readonly error: unknown } | null;
  /** The data that it has last received. */
  circuit: Int32Array | null;
  invariants: InvariantRequest | null;
  tableVersion: number;
  bytes: number;
}

/** A helper takes so many `bytes` besides its kernel, except that the memory beyond the budget has room for some. */
interface Overhead {
  readonly bytes: number;
  readonly free: number;
}

const kernelOverhead = (): Overhead => ({ bytes: megabytesPerKernelThread * 2 ** 20, free: 1 });
const specOverhead = (): Overhead => ({ bytes: tuning.memory.perSearchThread * 2 ** 20, free: 0 });

/** Helpers have the numbers after it. */
const coordinator = 1;

const repeatable: readonly Phase["kind"][] = ["expand", "write", "connect", "file"];

/** Milliseconds that the coordinator blocks, before it lets the event loop report a lost helper. */
const maxBlock = 20;

export class TaskThreads {
  readonly #code: KernelCode;
  readonly #store: StateStore;
  readonly #atoms: AtomWords | null;
  readonly #settings: BreadthFirstSettings;
  readonly #maxStepBytes: number;
  readonly #helpers: Helper[] = [];
  readonly #own: Tasks;
  #circuit: Int32Array | null = null;
  #invariants: InvariantRequest | null = null;
  #start: (() => HelperThread) | undefined;
  #readsSpec = false;
  #features = 0;
  #maxThreads = Infinity;
  #phase: Phase = { kind: "expand", count: 0 };
  #board = TaskBoard.of(0);
  /** The helpers that have got the phase. */
  #invited: readonly Helper[] = [];

  constructor(code: KernelCode, store: StateStore, atoms: AtomWords | null, settings: BreadthFirstSettings) {
    this.#code = code;
    this.#store = store;
    this.#atoms = atoms && { stateWords: atoms.stateWords, stepWords: atoms.stepWords };
    this.#settings = settings;
    this.#start = settings.startKernelThread;
    this.#own = new Tasks(store.set, atoms, settings.disk?.fill);
    const { min, max, share } = tuning.compiled.stepBytes;
    this.#maxStepBytes = Math.min(max, Math.max(min, share * settings.budget.memoryBytes));
  }

  /** Without the helpers that end with this group. */
  get bytes(): number {
    const own = (this.#own.kernel?.bytes ?? 0) + this.slots.memory.buffer.byteLength;
    const helpers = this.#helpers.slice(0, this.#maxHelpers);
    const overhead = Math.max(0, helpers.length - this.#overhead.free) * this.#overhead.bytes;
    return helpers.reduce((sum, { bytes }) => sum + bytes, own + overhead);
  }

  get slots(): Slots {
    return this.#own.slots;
  }

  /** The kernel of this thread. */
  get kernel(): Kernel {
    invariant(this.#own.kernel !== undefined, "there is a circuit");
    return this.#own.kernel;
  }

  useCircuit(words: Int32Array): void {
    if (this.#circuit !== words) this.#own.kernel = new Kernel(this.#code, words, this.#maxStepBytes);
    this.#circuit = words;
  }

  /** Makes the tasks check these invariants, which have this share of the work. It replaces the helpers by ones that read
   *  the spec, unless so few of those fit that the coordinator would be faster. Precondition: the last phase is over. */
  async useInvariants(request: InvariantRequest, own: InvariantTasks, share: number): Promise<void> {
    const { startInvariantThread, aspect, orbits, seed, addedToView, usesTwins, budget, workers } = this.#settings;
    this.#invariants = request;
    this.#own.invariants = own;
    own.use(request);
    if (this.#readsSpec || startInvariantThread === undefined) return;
    const threads = this.#affordableWith(specOverhead());
    if (threads < 2 || (threads < Math.min(workers, this.#affordable) && share * threads < 1)) return;
    this.#readsSpec = true;
    this.#start = () =>
      startInvariantThread({ aspect, orbits, seed, addedToView, usesTwins, memoryBytes: budget.memoryBytes });
    await Promise.all(this.#helpers.splice(0).map(({ thread }) => thread.end()));
  }

  /** Starts the helpers that are allowed, for so many threads in all. */
  want(threads: number): void {
    const { workers, grant, eagerThreads = false } = this.#settings;
    const wanted = Math.min(threads, threadsAtOnce(workers, eagerThreads), grant?.most ?? workers, this.#affordable);
    while (this.#start !== undefined && this.#helpers.length + 1 < wanted) this.#add(this.#start());
  }

  /** Begins to expand these batches, each in a slot of so many bytes. Precondition: the last phase is over. */
  expand(batches: readonly QueuedBatch[], slotBytes: number, features: number): void {
    const { buffer } = this.slots.memory;
    const needed = batches.length * slotBytes;
    const fitting = buffer.byteLength >= needed ? buffer : sharedBuffer(2 ** Math.ceil(Math.log2(needed)));
    this.#features = features;
    this.#own.open({ buffer: fitting, slotBytes }, features);
    for (const [slot, batch] of batches.entries()) this.slots.load(slot, batch);
    this.begin({ kind: "expand", count: batches.length });
  }

  /** Returns the result of a slot, once there is one; null if the coordinator has to expand that batch. */
  async expanded(slot: number): Promise<Expanded | null> {
    if (this.#phase.kind === "expand") await this.finish(slot);
    return this.slots.expanded(slot);
  }

  begin(phase: Phase): void {
    invariant(this.#board.isOver, "a phase begins after the last one is over");
    this.#phase = phase;
    this.#board = TaskBoard.of(phase.count);
    this.#invited = this.#admitted.slice(0, this.#settings.eagerThreads === true ? phase.count : phase.count - 1);
    markPhase?.("send", this.#invited.length);
    for (const helper of this.#invited) this.#send(helper);
  }

  /** Runs a whole phase, and returns the ticks of its tasks. */
  run(phase: Phase): Promise<number> {
    this.begin(phase);
    return this.finishAll();
  }

  /** Works on the phase until this task is done. A lost helper's task is repeated, unless it may have changed the table. */
  async finish(task: number): Promise<void> {
    const board = this.#board;
    const work = (index: number): number => this.#own.run(this.#phase, index);
    for (let holder = board.holderOf(task); holder !== done; holder = board.holderOf(task)) {
      const lost = this.#lossOf(holder);
      if (lost !== null && !repeatable.includes(this.#phase.kind)) throw lost.error;
      const next = this.#leavesAll ? -1 : board.claim(coordinator);
      // a helper may also be lost while it claims a task
      const isOrphan = lost !== null || (holder === open && !this.#leavesAll);
      if (next >= 0) board.run(next, work);
      else if (isOrphan && board.pass(task, holder, coordinator)) board.run(task, work);
      else if (!board.wait(task, holder, maxBlock)) await nextTurn();
    }
  }

  /** Works until the phase is over, and returns the ticks of its tasks. */
  async finishAll(): Promise<number> {
    for (let task = 0; task < this.#board.count; task++) await this.finish(task);
    markPhase?.("serial");
    return this.#board.ticks;
  }

  /** Ends the phase without its open tasks. */
  async cancel(): Promise<void> {
    const board = this.#board;
    for (let task = 0; task < board.count; task++) board.pass(task, open, done);
    for (let task = 0; task < board.count; task++) {
      const holder = board.holderOf(task);
      while (holder > coordinator && this.#lossOf(holder) === null && !board.wait(task, holder, maxBlock))
        await nextTurn();
    }
    this.#board = TaskBoard.of(0);
    markPhase?.("serial");
    await this.#retire();
  }

  /** Ends the helpers whose kernels have outgrown the memory, and one more if the process is close to its limit. Garbage and
   *  the runtime itself take more than any count of bytes shows, and no result depends on the helpers. */
  async #retire(): Promise<void> {
    const { length } = this.#helpers;
    const needed = tuning.memory.minHeadroom + this.#store.roomBytes / 2 ** 20;
    const isShort = length > 0 && residentHeadroom() < needed;
    const excess = this.#helpers.splice(Math.min(this.#maxHelpers, isShort ? length - 1 : length));
    if (excess.length > 0) this.#maxThreads = this.#helpers.length + 1;
    await Promise.all(excess.map(({ thread }) => thread.end()));
  }

  async end(): Promise<void> {
    await Promise.all(this.#helpers.map(({ thread }) => thread.end()));
  }

  /** In a test, this thread would finish a small phase before any helper wakes up. */
  get #leavesAll(): boolean {
    const invited = this.#invited;
    return this.#settings.eagerThreads === true && invited.length > 0 && invited.every(({ lost }) => lost === null);
  }

  #lossOf(holder: number): Helper["lost"] {
    return holder > coordinator ? this.#helpers[holder - coordinator - 1].lost : null;
  }

  get #overhead(): Overhead {
    return this.#readsSpec ? specOverhead() : kernelOverhead();
  }

  get #affordable(): number {
    return this.#affordableWith(this.#overhead);
  }

  /** The threads that fit in their share of the memory, if each has the largest kernel. They also get the parts of other
   *  shares that can never be used. */
  #affordableWith(overhead: Overhead): number {
    const { kernelShare, slotShare, maxSlotBytes } = tuning.compiled.memory;
    const { memoryBytes } = this.#settings.budget;
    const largest = this.#helpers.reduce((most, { bytes }) => Math.max(most, bytes), this.kernel.bytes);
    const spare = this.#store.spareBytes + Math.max(0, slotShare * memoryBytes - maxSlotBytes);
    const room = kernelShare * memoryBytes + spare;
    const withOverhead = (room + (1 + overhead.free) * overhead.bytes) / (largest + overhead.bytes);
    return Math.min(this.#maxThreads, Math.floor(Math.min(room / largest, withOverhead)));
  }

  get #maxHelpers(): number {
    return this.#helpers.length === 0 ? 0 : Math.max(0, this.#affordable - 1);
  }

  get #admitted(): readonly Helper[] {
    if (this.#helpers.length === 0) return [];
    const threads = Math.min(this.#settings.grant?.now ?? Infinity, this.#affordable);
    return this.#helpers.filter(({ lost }, i) => lost === null && i + 1 < threads);
  }

  #send(helper: Helper): void {
    const [words, { set }] = [this.#circuit, this.#store];
    const circuit =
      words === null || words === helper.circuit
        ? undefined
        : { code: this.#code, words, maxStepBytes: this.#maxStepBytes };
    helper.thread.port.postMessage({
      phase: this.#phase,
      board: this.#board.words,
      thread: coordinator + 1 + this.#helpers.indexOf(helper),
      slots: this.slots.memory,
      features: this.#features,
      atoms: this.#atoms,
      circuit,
      table: set.version === helper.tableVersion ? undefined : set.memory,
      invariants: this.#invariants === helper.invariants ? undefined : (this.#invariants ?? undefined),
    } satisfies PhaseRequest);
    helper.invariants = this.#invariants;
    helper.circuit = words;
    helper.tableVersion = set.version;
  }

  #add(thread: HelperThread): void {
    const helper: Helper = { thread, lost: null, circuit: null, invariants: null, tableVersion: -1, bytes: 0 };
    const lose = (error: unknown): void => {
      helper.lost ??= { error };
    };
    thread.port.on("message", (news: HelperNews) => {
      if (news.kind === "kernel") helper.bytes = news.bytes;
      else lose(news.disk === null ? news.error : new DiskFailure(news.disk));
    });
    thread.failure.catch(lose);
    this.#helpers.push(helper);
  }
}
