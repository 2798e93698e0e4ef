// The host's side of the kernel, which is in `kernel/`.
import { kernelBase64 } from "../../../../generated/kernel-code.ts";
import type { Batch } from "../state-batches.ts";
import { NoCircuit } from "./failures.ts";
import { actionsField, candidateWords } from "./format.ts";

/** The successors of a batch. Plain data; `format.ts` and `kernel/expand.ts` describe the arrays. */
export interface Expanded {
  /** For each state. */
  readonly generated: Int32Array;
  readonly checksums: BigUint64Array;
  /** In the order of the explicit evaluator. */
  readonly candidates: Int32Array;
  readonly flips: Uint16Array;
  /** For each action. */
  readonly taken: Float64Array;
  readonly witnesses: Int32Array;
  readonly isCut: boolean;
  /** The work that it took: the gates that were evaluated, and the candidates before any were removed. */
  readonly gates: number;
  readonly checked: number;
}

/** The part of the WebAssembly API that is used. Node's types do not declare it. */
declare const WebAssembly: {
  readonly Module: new (code: Uint8Array) => KernelCode;
  readonly Instance: new (code: KernelCode) => { readonly exports: Exports };
};

/** A compiled `WebAssembly.Module`, which can be sent to a worker. */
export type KernelCode = object;

type Getter =
  | `${"generated" | "checksums" | "candidates" | "flips" | "taken" | "witnesses"}At`
  | `${"candidate" | "flip" | "gate"}Count`
  | "isCut";

interface Exports extends Readonly<Record<Getter, () => number>> {
  readonly memory: { readonly buffer: ArrayBuffer };
  allocate(bytes: number): number;
  openCircuit(at: number): void;
  reserveBatch(bytes: number): number;
  expand(count: number): void;
}

/** The platform may lack SIMD or address space, and a batch may need more than 4 GiB. */
function orUnavailable<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    throw new NoCircuit(`WebAssembly failed (${error instanceof Error ? error.message : error})`);
  }
}

/** Compiles the kernel, and tests that it can be instantiated. Throws `NoCircuit`. */
export function kernelCode(): KernelCode {
  const bytes = Uint8Array.from(atob(kernelBase64), (character) => character.charCodeAt(0));
  return orUnavailable(() => {
    const code = new WebAssembly.Module(bytes);
    new WebAssembly.Instance(code);
    return code;
  });
}

/** An instance of the kernel with one circuit, in a memory of its own. All methods throw `NoCircuit`. */
export class Kernel {
  readonly #exports: Exports;
  readonly #actions: number;

  constructor(code: KernelCode, circuit: Int32Array) {
    this.#exports = orUnavailable(() => new WebAssembly.Instance(code).exports);
    this.#actions = circuit[actionsField];
    orUnavailable(() => {
      const at = this.#exports.allocate(circuit.byteLength) >>> 0;
      new Int32Array(this.#exports.memory.buffer, at).set(circuit);
      this.#exports.openCircuit(at);
    });
  }

  get bytes(): number {
    return this.#exports.memory.buffer.byteLength;
  }

  /** Expands the first `count` states of a batch. The arrays are views of the kernel's memory, until the next call. */
  expand({ bytes, count }: Batch): Expanded {
    const kernel = this.#exports;
    const gatesBefore = kernel.gateCount();
    orUnavailable(() => {
      const at = kernel.reserveBatch(bytes.length) >>> 0;
      new Uint8Array(kernel.memory.buffer, at).set(bytes);
      kernel.expand(count);
    });
    const { buffer } = kernel.memory;
    const checked = kernel.candidateCount();
    return {
      generated: new Int32Array(buffer, kernel.generatedAt() >>> 0, count),
      checksums: new BigUint64Array(buffer, kernel.checksumsAt() >>> 0, count),
      candidates: new Int32Array(buffer, kernel.candidatesAt() >>> 0, candidateWords * checked),
      flips: new Uint16Array(buffer, kernel.flipsAt() >>> 0, kernel.flipCount()),
      taken: new Float64Array(buffer, kernel.takenAt() >>> 0, this.#actions),
      witnesses: new Int32Array(buffer, kernel.witnessesAt() >>> 0, this.#actions),
      isCut: kernel.isCut() !== 0,
      gates: kernel.gateCount() - gatesBefore,
      checked,
    };
  }
}
