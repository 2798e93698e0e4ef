// Prepares the result of the kernel to wait for its turn, or to go to another thread.
import { sharedBuffer } from "../../shared/states/shared-buffer.ts";
import type { FingerprintSet } from "../fingerprint-set.ts";
import { candidateAction, candidateHigh, candidateLow, candidateWords, dropped } from "./format.ts";
import type { Expanded } from "./kernel.ts";

/** So many words of candidates have their slots of the table loaded together. */
export const prefetchWords = 64 * candidateWords;

/** A result in a buffer of its own, which can be used again: allocating one for each batch keeps the collector busy. */
export interface Stored extends Expanded {
  readonly buffer: SharedArrayBuffer;
}

/** Copies a result out of the kernel's memory, into `spare` if it fits. It leaves out the candidates that are excluded or
 *  in the table, which takes most lookups off the one thread that inserts. */
export function handOver(expanded: Expanded, set: FingerprintSet, spare: SharedArrayBuffer | undefined): Stored {
  const { checksums, taken, generated, witnesses, flips } = expanded;
  const candidates = withoutKnown(expanded.candidates, set);
  const bytes = [checksums, taken, generated, witnesses, candidates, flips].reduce((sum, a) => sum + a.byteLength, 0);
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
    flips: new Uint16Array(buffer, copy(flips), flips.length),
  };
}

/** Works in place. Another thread may be changing the table: a missed fingerprint only leaves a candidate to it. */
function withoutKnown(candidates: Int32Array, set: FingerprintSet): Int32Array {
  let kept = 0;
  for (let at = 0; at < candidates.length; at += candidateWords) {
    if (at % prefetchWords === 0) set.prefetch(candidates, at + candidateLow, at + prefetchWords, candidateWords);
    if (candidates[at + candidateAction] === dropped) continue;
    if (set.isInTable(candidates[at + candidateLow], candidates[at + candidateHigh])) continue;
    for (let i = 0; i < candidateWords; i++) candidates[kept++] = candidates[at + i];
  }
  return candidates.subarray(0, kept);
}
