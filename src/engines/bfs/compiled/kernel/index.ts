// The kernel, in AssemblyScript: `build-kernel.js` compiles this folder to WebAssembly. It is a pure function from a
// circuit and a batch of states to their successors, and knows nothing of TLA+. `../format.ts` describes its data.
//
// The technique is bit slicing (Biham, FSE 1997). A register holds one bit of 512 states, so four SIMD instructions
// evaluate a gate for all of them. Start reading at `expand.ts`.
import { allocate } from "./region.ts";

export { openCircuit } from "./circuit.ts";
export { checksumsAt, generatedAt, openBatch, takenAt, witnessesAt } from "./batch.ts";
export { candidateAt, candidateCount, flipCount, flipsAt, isCut, knownAt } from "./candidates.ts";
export { differenceCount, differencesAt } from "./differences.ts";
export { edgesAt, edgeWordCount, sourcesAt, sourceWordCount } from "./edges.ts";
export { check, countAgain, expand } from "./expand.ts";
export { isTooWide, limitSteps } from "./region.ts";
export { gateCount } from "./run.ts";

/** Returns the address of so many bytes, into which the host copies the circuit. */
export function allocateCircuit(bytes: usize): usize {
  return allocate(bytes);
}
