// The messages between the first IC3 thread and the additional ones.
import type { Exchanges } from "../../transforms/symmetry/symmetry-of.ts";
import type { PackedCircuit } from "./circuit.ts";
import type { Ic3Result } from "./ic3.ts";

/** The input of an additional IC3 thread. */
export interface SearchRequest {
  readonly circuit: PackedCircuit;
  /** The indices of the state bits for which `Ic3Options.preferred` holds. */
  readonly preferred: readonly number[];
  /** The symmetries of the system. */
  readonly exchanges: Exchanges;
  /** The memory of the `ClauseLog`. */
  readonly log: SharedArrayBuffer;
  /** The shared clocks of the `Lockstep`, which keeps the threads at about the same amount of work. */
  readonly clocks: Int32Array;
  /** Its number, from 1. Each thread uses a different literal order. */
  readonly thread: number;
}

/** A result that another thread has sent; a bad term is identified by its index. */
export type SentResult =
  | Exclude<Ic3Result, { kind: "reachable" }>
  | (Omit<Extract<Ic3Result, { kind: "reachable" }>, "bad"> & { readonly bad: number });

/** How an additional IC3 thread has ended. `epoch` is its counted work at that time; the earliest result wins. */
export type SearchEnd =
  | { readonly kind: "result"; readonly result: SentResult; readonly epoch: number }
  | { readonly kind: "memory" }
  | { readonly kind: "crash"; readonly error: unknown };
