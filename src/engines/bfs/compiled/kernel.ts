// The host's side of the kernel, which is in `kernel/`.
import { kernelBase64 } from "../../../../generated/kernel-code.ts";
import { invariant } from "../../../base/invariant.ts";
import type { FingerprintSet } from "../store/fingerprint-set.ts";
import type { Batch } from "../store/state-batches.ts";
import { Unavailable } from "./failures.ts";
import { actionsField, candidateWords, checksAtField, lanes, trapped } from "./format.ts";

/** The successors of a batch. Plain data; `format.ts` and `kernel/expand.ts` describe the arrays. */
export interface Expanded {
  /** For each state. */
  readonly generated: Int32Array;
  readonly checksums: BigUint64Array;
  /** In the order of the explicit evaluator, without those that are in the table or of a trapped state. The excluded ones
   *  are there only if the circuit has `keepsExcludedField`. */
  readonly candidates: Int32Array;
  readonly flips: Uint16Array;
  /** The same candidates, in the format of a batch. */
  readonly differences: Uint16Array;
  /** Empty unless the circuit has `listsEdgesField`. Those of a trapped state mean nothing. */
  readonly sources: Int32Array;
  readonly edges: Int32Array;
  /** For each action. */
  readonly taken: Float64Array;
  readonly witnesses: Int32Array;
  readonly isCut: boolean;
  /** Whether a candidate has trapped its predecessor. */
  readonly hasFailedCheck: boolean;
  /** The work that it took, whatever the table had: the evaluated gates, and the candidates before any were removed. */
  readonly gates: number;
  readonly hashed: number;
  /** Whether a task has found that the interpreted invariants hold in the candidates. */
  readonly isChecked?: boolean;
}

/** Returns a result that leaves the whole batch to the explicit evaluator. */
export const allTrapped = (expanded: Expanded): Expanded => ({
  ...expanded,
  generated: expanded.generated.map(() => trapped),
  candidates: new Int32Array(0),
  taken: expanded.taken.map(() => 0),
  isCut: false,
});

/** The part of the WebAssembly API that is used. Node's types do not declare it. */
declare const WebAssembly: {
  readonly Module: new (code: Uint8Array) => KernelCode;
  readonly Instance: new (code: KernelCode) => { readonly exports: Exports };
};

/** A compiled `WebAssembly.Module`, which can be sent to a worker. */
export type KernelCode = object;

type Getter =
  | `${"generated" | "checksums" | "known" | "flips" | "differences" | "taken" | "witnesses" | "sources" | "edges"}At`
  | `${"candidate" | "flip" | "difference" | "gate" | "sourceWord" | "edgeWord"}Count`
  | "isCut"
  | "isTooWide";

interface Exports extends Readonly<Record<Getter, () => number>> {
  readonly memory: { readonly buffer: ArrayBuffer };
  allocateCircuit(bytes: number): number;
  limitSteps(bytes: number): void;
  openCircuit(at: number): void;
  openBatch(bytes: number, count: number): number;
  expand(): void;
  check(): number;
  countAgain(): void;
  candidateAt(index: number): number;
}

/** The platform may lack SIMD or address space, and a circuit may need more than 4 GiB. */
function orUnavailable<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    throw new Unavailable(`WebAssembly failed (${error instanceof Error ? error.message : error})`);
  }
}

/** Compiles the kernel, and tests that it can be instantiated. Throws `NoCircuit`. */
export function kernelCode(): KernelCode {
  const bytes = Uint8Array.fromBase64(kernelBase64);
  return orUnavailable(() => {
    const code = new WebAssembly.Module(bytes);
    new WebAssembly.Instance(code);
    return code;
  });
}

const wordsPerGate = 3;

/** The steps of one state need little more memory than the circuit that lists them. */
const unlimited = 2 ** 32 - 1;

/** An instance of the kernel with one circuit, in a memory of its own. All methods throw `NoCircuit`. */
export class Kernel {
  readonly #exports: Exports;
  readonly #actions: number;
  /** An estimate, since the candidates that are checked depend on the timing of threads. */
  readonly #checkGatesPerState: number;
  readonly #maxStepBytes: number;

  /** `maxStepBytes` limits each kind of data that a batch has for its steps. */
  constructor(code: KernelCode, circuit: Int32Array, maxStepBytes: number) {
    this.#maxStepBytes = maxStepBytes;
    this.#exports = orUnavailable(() => new WebAssembly.Instance(code).exports);
    this.#actions = circuit[actionsField];
    this.#checkGatesPerState = (circuit.length - circuit[checksAtField]) / wordsPerGate / lanes;
    orUnavailable(() => {
      const at = this.#exports.allocateCircuit(circuit.byteLength) >>> 0;
      new Int32Array(this.#exports.memory.buffer, at).set(circuit);
      this.#exports.openCircuit(at);
    });
  }

  get bytes(): number {
    return this.#exports.memory.buffer.byteLength;
  }

  /** Expands the first `count` states of a batch; null if there are several, with too many steps. The arrays are views of
   *  the kernel's memory, until the next call. Another thread may be changing the table: a missed fingerprint only leaves
   *  a candidate to that thread. */
  expand({ bytes, count }: Batch, table: Pick<FingerprintSet, "findAll">): Expanded | null {
    const kernel = this.#exports;
    const gatesBefore = kernel.gateCount();
    if (!orUnavailable(() => this.#listSteps(bytes, count))) return null;
    const gates = kernel.gateCount() - gatesBefore + count * this.#checkGatesPerState;
    const hashed = kernel.candidateCount();
    table.findAll(
      this.#candidates,
      candidateWords,
      new Uint8Array(kernel.memory.buffer, kernel.knownAt() >>> 0, hashed),
    );
    const hasFailedCheck = orUnavailable(() => kernel.check()) !== 0;
    const { buffer } = kernel.memory;
    return {
      generated: new Int32Array(buffer, kernel.generatedAt() >>> 0, count),
      checksums: new BigUint64Array(buffer, kernel.checksumsAt() >>> 0, count),
      candidates: this.#candidates,
      flips: new Uint16Array(buffer, kernel.flipsAt() >>> 0, kernel.flipCount()),
      differences: new Uint16Array(buffer, kernel.differencesAt() >>> 0, kernel.differenceCount()),
      sources: new Int32Array(buffer, kernel.sourcesAt() >>> 0, kernel.sourceWordCount()),
      edges: new Int32Array(buffer, kernel.edgesAt() >>> 0, kernel.edgeWordCount()),
      taken: new Float64Array(buffer, kernel.takenAt() >>> 0, this.#actions),
      witnesses: new Int32Array(buffer, kernel.witnessesAt() >>> 0, this.#actions),
      isCut: kernel.isCut() !== 0,
      hasFailedCheck,
      gates,
      hashed,
    };
  }

  /** Returns the counts of the first states of a batch that was expanded before, with the traps in `generated`. The table
   *  has gained their successors since, so the checks would not trap them again. */
  countFirst(batch: Batch, generated: Int32Array, table: FingerprintSet): Expanded {
    const earlier = generated.slice(0, batch.count);
    const expanded = this.expand(batch, table);
    invariant(expanded !== null, "the first states of a batch have no more steps than all of it");
    expanded.generated.set(earlier);
    orUnavailable(() => this.#exports.countAgain());
    return expanded;
  }

  /** Returns false if the steps exceed their limit. */
  #listSteps(bytes: Uint8Array, count: number): boolean {
    const kernel = this.#exports;
    kernel.limitSteps(count > 1 ? this.#maxStepBytes : unlimited);
    const at = kernel.openBatch(bytes.length, count) >>> 0;
    new Uint8Array(kernel.memory.buffer, at).set(bytes);
    try {
      kernel.expand();
      return true;
    } catch (trap) {
      if (kernel.isTooWide() === 0) throw trap;
      return false;
    }
  }

  get #candidates(): Int32Array {
    const kernel = this.#exports;
    return new Int32Array(kernel.memory.buffer, kernel.candidateAt(0) >>> 0, candidateWords * kernel.candidateCount());
  }
}
