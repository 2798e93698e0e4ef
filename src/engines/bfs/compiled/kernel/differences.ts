// Lists the candidates as a batch lists states: each by the features in which it differs from the one before. From one
// candidate, the way leads back to its predecessor, along the batch, and on to the next.
import { candidateFrom, candidateParent, candidateTo, endOfState } from "../format.ts";
import { endOf, stateCount, statesAt } from "./batch.ts";
import { candidateAt, candidateBytes, candidateCount, flipCount, flipsAt } from "./candidates.ts";
import { word } from "./circuit.ts";
import { Region } from "./region.ts";

const differences = new Region();
/** For each feature, whether the open entry has it an odd number of times. */
const isOdd = memory.data(endOfState + 1);

export function differencesAt(): usize {
  return differences.start;
}

export function differenceCount(): usize {
  return differences.used / 2;
}

export function listDifferences(): void {
  const flips = flipsAt();
  const end = candidateAt(candidateCount());
  let passed = statesAt();
  differences.used = 0;
  if (candidateCount() === 0) return;
  differences.reserve(endOf(stateCount - 1) - passed + 4 * flipCount() + 2 * candidateCount());
  let at = differences.start;
  let from = flips;
  let to = flips;
  for (let candidate = candidateAt(0); candidate < end; candidate += candidateBytes) {
    const predecessorEnd = endOf(word(candidate, candidateParent));
    const atPredecessor = append(append(at, from, to), passed, predecessorEnd);
    passed = predecessorEnd;
    from = flips + 2 * word(candidate, candidateFrom);
    to = flips + 2 * word(candidate, candidateTo);
    at = close(at, append(atPredecessor, from, to));
  }
  differences.used = at - differences.start;
}

/** Copies the features between two addresses to `target`, and returns the address after the copy. */
function append(target: usize, from: usize, to: usize): usize {
  const shift = target - from;
  for (let at = from; at < to; at += 2) {
    const feature: u32 = load<u16>(at);
    store<u8>(isOdd + feature, load<u8>(isOdd + feature) ^ 1);
    store<u16>(at + shift, feature);
  }
  return to + shift;
}

/** Ends the entry between two addresses, and returns the address after it. Features that it has twice cancel out. */
function close(entry: usize, end: usize): usize {
  let kept = entry;
  store<u8>(isOdd + endOfState, 0);
  for (let at = entry; at < end; at += 2) {
    const feature: u32 = load<u16>(at);
    store<u16>(kept, feature);
    kept += 2 * u32(load<u8>(isOdd + feature));
    store<u8>(isOdd + feature, 0);
  }
  store<u16>(kept, endOfState);
  return kept + 2;
}
