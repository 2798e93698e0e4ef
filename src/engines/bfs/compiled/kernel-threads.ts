// NOTE(one order): threads only run the kernel, and look up candidates. One thread inserts the candidates, in the order
// of the queue. So the states, their representatives under a VIEW, the counts and the trace are those of the interpreter
// with one worker, however many threads there are.
import { type Budget, type ThreadGrant, tuning } from "../../../runtime/index.ts";
import { threadsAtOnce } from "../../../runtime/threads-at-once.node.ts";
import type { FingerprintSet, SetMemory } from "../fingerprint-set.ts";
import type { HelperThread } from "../helpers.ts";
import type { Batch } from "../state-batches.ts";
import { handOver, type Stored } from "./hand-over.ts";
import { type Expanded, Kernel, type KernelCode } from "./kernel.ts";

export type KernelRequest =
  | { readonly kind: "circuit"; readonly code: KernelCode; readonly words: Int32Array; readonly maxStepBytes: number }
  | { readonly kind: "table"; readonly memory: SetMemory }
  | {
      readonly kind: "expand";
      readonly id: number;
      readonly batch: Batch;
      readonly spare: SharedArrayBuffer | undefined;
    };

export type KernelReply =
  | { readonly kind: "ready" }
  | { readonly kind: "expanded"; readonly id: number; readonly result: Stored | null; readonly bytes: number }
  /** Its kernel cannot run, and it answers no further request. */
  | { readonly kind: "unavailable" };

/** A thread that runs `kernel-worker.ts`. `receive` takes a waiting message without a turn of the event loop. */
export interface KernelThread extends HelperThread {
  readonly receive: () => KernelReply | undefined;
}

export interface ThreadSettings {
  readonly workers: number;
  readonly budget: Budget;
  readonly grant?: ThreadGrant;
  readonly eagerThreads?: boolean;
  readonly startKernelThread?: () => KernelThread;
}

interface Helper {
  readonly thread: KernelThread;
  status: "starting" | "ready" | "lost";
  /** The data that the thread has last received. */
  circuit: Int32Array | null;
  tableBytes: number;
  /** The ids of the batches that it has not answered. */
  readonly pending: Set<number>;
  bytes: number;
}

/** Expands the batches of a round ahead of the thread that inserts their successors, which helps when it would wait. */
export class KernelThreads {
  readonly #code: KernelCode;
  readonly #set: FingerprintSet;
  readonly #settings: ThreadSettings;
  readonly #maxStepBytes: number;
  readonly #helpers: Helper[] = [];
  #own: { readonly kernel: Kernel; readonly circuit: Int32Array } | null = null;
  /** The batches that are left. Their ids count up from `#firstId`, and those before `#nextId` have been handed out. */
  #batches: Batch[] = [];
  #firstId = 0;
  #nextId = 0;
  readonly #results = new Map<number, Stored | null>();
  /** Buffers for results: the free ones, and that of the result which was returned last. */
  readonly #spares: SharedArrayBuffer[] = [];
  readonly #inUse: SharedArrayBuffer[] = [];
  #wake = (): void => {};

  constructor(code: KernelCode, set: FingerprintSet, settings: ThreadSettings) {
    this.#code = code;
    this.#set = set;
    this.#settings = settings;
    const { min, max, share } = tuning.compiled.stepBytes;
    this.#maxStepBytes = Math.min(max, Math.max(min, share * settings.budget.memoryBytes));
  }

  get bytes(): number {
    return this.#helpers.reduce((sum, { bytes }) => sum + bytes, this.#own?.kernel.bytes ?? 0);
  }

  /** Begins to expand these batches with this circuit, and abandons all earlier ones. */
  begin(circuit: Int32Array, batches: readonly Batch[]): void {
    if (this.#own?.circuit !== circuit)
      this.#own = { kernel: new Kernel(this.#code, circuit, this.#maxStepBytes), circuit };
    this.#batches = [...batches];
    this.#firstId = this.#nextId;
    this.#results.clear();
  }

  /** Returns the successors of the next batch. They are valid until the next call of this method or of `kernel`. Null:
   *  the batch has too many steps. */
  async next(): Promise<Expanded | null> {
    await this.#startHelpers();
    this.#spares.push(...this.#inUse.splice(0));
    for (;;) {
      for (const helper of this.#helpers)
        for (let reply = helper.thread.receive(); reply !== undefined; reply = helper.thread.receive())
          this.#take(helper, reply);
      this.#handOut();
      const result = this.#results.get(this.#firstId);
      if (result !== undefined) {
        const batch = this.#finishFirst();
        if (result === null) return null;
        this.#inUse.push(result.buffer);
        // the table may have gained the failed candidate since, and the traps must not depend on timing
        return result.hasFailedCheck ? this.#expandHere(batch) : result;
      }
      if (!this.#helpers.some(({ pending }) => pending.has(this.#firstId)))
        return this.#expandHere(this.#finishFirst());
      if (this.#mayHandOut && this.#settings.eagerThreads !== true) {
        const expanded = this.#expandHere(this.#batches[this.#nextId - this.#firstId]);
        this.#results.set(this.#nextId++, expanded && handOver(expanded, this.#spares.pop()));
      } else await this.#anyReply();
    }
  }

  #finishFirst(): Batch {
    this.#results.delete(this.#firstId++);
    this.#nextId = Math.max(this.#nextId, this.#firstId);
    return this.#batches.splice(0, 1)[0];
  }

  /** The kernel of this thread, with the circuit of the round. */
  get kernel(): Kernel {
    if (this.#own === null) throw new RangeError("a round has begun");
    return this.#own.kernel;
  }

  #expandHere(batch: Batch): Expanded | null {
    return this.kernel.expand(batch, this.#set);
  }

  async end(): Promise<void> {
    await Promise.all(this.#helpers.map(({ thread }) => thread.end()));
  }

  /** Results wait in memory until it is their turn, so only a few batches for each thread are handed out. */
  get #mayHandOut(): boolean {
    const window = (tuning.compiled.batchesAhead + 1) * (this.#helpers.length + 1);
    return this.#nextId - this.#firstId < Math.min(this.#batches.length, window);
  }

  /** The threads whose kernels and waiting results fit in their share of the memory, if each is like the largest. */
  get #affordable(): number {
    const { threadShare, perKernel } = tuning.compiled.memory;
    const largest = this.#helpers.reduce((most, { bytes }) => Math.max(most, bytes), this.kernel.bytes);
    return Math.floor((threadShare * this.#settings.budget.memoryBytes) / (perKernel * largest));
  }

  #handOut(): void {
    const { grant, eagerThreads = false } = this.#settings;
    if (this.#batches.length === 1 && !eagerThreads) return;
    const threads = Math.min(grant?.now ?? Infinity, this.#affordable);
    const admitted = this.#helpers.filter(({ status }, i) => status === "ready" && i + 1 < threads);
    for (let depth = 0; depth < tuning.compiled.batchesAhead; depth++)
      for (const helper of admitted) if (helper.pending.size <= depth && this.#mayHandOut) this.#send(helper);
  }

  #send(helper: Helper): void {
    const post = (request: KernelRequest): void => helper.thread.port.postMessage(request);
    if (this.#own !== null && helper.circuit !== this.#own.circuit) {
      helper.circuit = this.#own.circuit;
      post({ kind: "circuit", code: this.#code, words: helper.circuit, maxStepBytes: this.#maxStepBytes });
    }
    if (helper.tableBytes !== this.#set.bytes) {
      helper.tableBytes = this.#set.bytes;
      post({ kind: "table", memory: { ...this.#set.memory, spilled: null } });
    }
    const id = this.#nextId++;
    const { bytes, count } = this.#batches[id - this.#firstId];
    helper.pending.add(id);
    // a batch from a file is a view, and a message would copy the whole file
    post({ kind: "expand", id, batch: { count, bytes: bytes.slice() }, spare: this.#spares.pop() });
  }

  #take(helper: Helper, reply: KernelReply): void {
    if (reply.kind === "ready") helper.status = "ready";
    else if (reply.kind === "unavailable") {
      helper.status = "lost";
      helper.pending.clear();
    } else {
      helper.pending.delete(reply.id);
      helper.bytes = reply.bytes;
      if (reply.id >= this.#firstId) this.#results.set(reply.id, reply.result);
    }
    this.#wake();
  }

  #anyReply(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
    });
  }

  /** Starts the threads that are allowed, once there is enough work for them. This thread does that of a lost one. */
  async #startHelpers(): Promise<void> {
    const { workers, grant, eagerThreads = false, startKernelThread } = this.#settings;
    const useful = eagerThreads ? workers : Math.floor(this.#batches.length / tuning.compiled.batchesAhead);
    const wanted = Math.min(useful, threadsAtOnce(workers, eagerThreads), grant?.most ?? workers, this.#affordable);
    while (startKernelThread !== undefined && this.#helpers.length + 1 < wanted) {
      const thread = startKernelThread();
      const helper: Helper = { thread, status: "starting", circuit: null, tableBytes: 0, pending: new Set(), bytes: 0 };
      thread.port.on("message", (reply: KernelReply) => this.#take(helper, reply));
      thread.failure.catch(() => this.#take(helper, { kind: "unavailable" }));
      this.#helpers.push(helper);
    }
    while (eagerThreads && this.#helpers.some(({ status }) => status === "starting")) await this.#anyReply();
  }
}
