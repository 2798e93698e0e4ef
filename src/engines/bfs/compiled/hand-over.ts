// Prepares the result of the kernel to wait for its turn, or to go to another thread.
import { sharedBuffer } from "../../shared/states/shared-buffer.ts";
import type { Expanded } from "./kernel.ts";

/** A result in a buffer of its own, which can be used again: allocating one for each batch keeps the collector busy. */
export interface Stored extends Expanded {
  readonly buffer: SharedArrayBuffer;
}

/** Copies a result out of the kernel's memory, into `spare` if it fits. */
export function handOver(expanded: Expanded, spare: SharedArrayBuffer | undefined): Stored {
  const { checksums, taken, generated, witnesses, candidates, sources, edges, flips, differences } = expanded;
  const arrays = [checksums, taken, generated, witnesses, candidates, sources, edges, flips, differences];
  const bytes = arrays.reduce((sum, { byteLength }) => sum + byteLength, 0);
  const buffer = spare !== undefined && spare.byteLength >= bytes ? spare : sharedBuffer(2 * bytes);
  let end = 0;
  /** Returns the offset of the copy. The widest elements come first, so that each array is aligned. */
  const copy = (array: ArrayBufferView): number => {
    new Uint8Array(buffer, end).set(new Uint8Array(array.buffer, array.byteOffset, array.byteLength));
    end += array.byteLength;
    return end - array.byteLength;
  };
  return {
    ...expanded,
    buffer,
    checksums: new BigUint64Array(buffer, copy(checksums), checksums.length),
    taken: new Float64Array(buffer, copy(taken), taken.length),
    generated: new Int32Array(buffer, copy(generated), generated.length),
    witnesses: new Int32Array(buffer, copy(witnesses), witnesses.length),
    candidates: new Int32Array(buffer, copy(candidates), candidates.length),
    sources: new Int32Array(buffer, copy(sources), sources.length),
    edges: new Int32Array(buffer, copy(edges), edges.length),
    flips: new Uint16Array(buffer, copy(flips), flips.length),
    differences: new Uint16Array(buffer, copy(differences), differences.length),
  };
}
