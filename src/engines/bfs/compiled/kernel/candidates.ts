// Turns steps into candidates for the queue. Most duplicates in a breadth-first search are successors of neighbours, so
// a small cache removes them before they cost a fingerprint or a lookup in the table.
import {
  candidateAction,
  candidateFrom,
  candidateLow,
  candidateParent,
  candidateTo,
  candidateWords,
  endOfState,
  excludedAction,
  stepAction,
  stepFlips,
  stepWords,
} from "../format.ts";
import { isTrapped, setEnd } from "./batch.ts";
import { exactKeys, excludesAll, features, listsEdges, word } from "./circuit.ts";
import { addEdge, endEdges } from "./edges.ts";
import { fingerprintOf, flipInPredecessor, resetPredecessor } from "./fingerprint.ts";
import { Region } from "./region.ts";
import { firstStepOf, Flip, recordedFlips, recordedSteps, recordsAt, Step } from "./steps.ts";

export const candidateBytes: u32 = 4 * candidateWords;
const candidates = new Region();
const flips = new Region();
/** A byte for each candidate, which the host sets to 1 if its table has the fingerprint. */
const known = new Region();
let hasExcluded: bool = false;

/** The exact hash of the predecessor. */
let exactHash: u64 = 0;

/** The exact hashes of this batch's candidates, each in the slot of its top bits. An equal hash means an equal state,
 *  and not just an equal view, so the earlier candidate has had the same checks. */
const cacheBits = 15;
const cache = memory.data(8 << cacheBits, 8);

export function candidateAt(index: u32): usize {
  return candidates.start + index * candidateBytes;
}

export function candidateCount(): u32 {
  return u32(candidates.used) / candidateBytes;
}

export function flipsAt(): usize {
  return flips.start;
}

export function flipCount(): usize {
  return flips.used / 2;
}

export function knownAt(): usize {
  return known.start;
}

/** Whether a constraint has excluded a successor. */
export function isCut(): bool {
  return hasExcluded;
}

export function clearCandidates(): void {
  candidates.used = 0;
  flips.used = 0;
  hasExcluded = false;
  memory.fill(cache, 0, 8 << cacheBits);
  exactHash = 1; // an empty slot of the cache is 0
  resetPredecessor();
}

export function exclude(candidate: usize): void {
  store<i32>(candidate, excludedAction, 4 * candidateAction);
  hasExcluded = true;
}

/** Appends the successors of the recorded steps. The `size` lanes hold the states from this address and index on. */
export function addCandidates(states: usize, first: u32, size: u32): void {
  candidates.reserveForSteps(recordedSteps * candidateBytes);
  flips.reserveForSteps(4 * recordedFlips); // `addEdges` writes after those of the candidates
  for (let lane: u32 = 0, at = states; lane < size; lane++) {
    at = nextPredecessor(at);
    setEnd(first + lane, at);
    if (!isTrapped(first + lane)) addSuccessors(lane, first + lane);
    if (listsEdges) addEdges(lane, first + lane);
  }
  known.reserve(candidateCount());
}

/** Removes the candidates of trapped states, and those of the other kinds that are not kept. Returns the number that is
 *  left. It has no branch, which the processor could not predict. */
export function keepCandidates(keepsKnown: bool, keepsExcluded: bool): u32 {
  const first = candidates.start;
  const marks = known.start;
  const count = candidateCount();
  let kept: u32 = 0;
  for (let i: u32 = 0; i < count; i++) {
    const candidate = first + i * candidateBytes;
    const isKnown = load<u8>(marks + i);
    const isExcluded = i32(word(candidate, candidateAction)) === excludedAction;
    const isWanted = select<u32>(keepsExcluded, u32(keepsKnown) | (isKnown ^ 1), isExcluded);
    const isKept = isWanted & u32(!isTrapped(word(candidate, candidateParent)));
    v128.store(first + kept * candidateBytes, v128.load(candidate));
    store<u64>(first + kept * candidateBytes, load<u64>(candidate, 16), 16);
    store<u8>(marks + kept, isKnown);
    kept += isKept;
  }
  candidates.used = kept * candidateBytes;
  return kept;
}

/** Makes the state at this address of the batch the predecessor, and returns the address of the following one. */
function nextPredecessor(state: usize): usize {
  const count = features;
  const keys = exactKeys;
  let hash = exactHash;
  let end = state;
  for (let feature: u32 = load<u16>(end); feature !== endOfState; feature = load<u16>(end)) {
    if (feature < count) hash ^= load<u64>(keys + 8 * feature);
    end += 2;
  }
  exactHash = hash;
  flipInPredecessor(state, end);
  return end + 2;
}

function addSuccessors(lane: u32, parent: u32): void {
  const records = recordsAt();
  const predecessor = exactHash;
  for (let offset = firstStepOf(lane); offset !== 0;) {
    const step = changetype<Step>(records + offset);
    offset = step.next;
    if (excludesAll) {
      if (!isRepeated(predecessor ^ step.difference)) exclude(addCandidate(step, parent, records));
      continue;
    }
    // a state that only an excluded step has reached is not in the queue
    if (step.isExcluded) exclude(addCandidate(step, parent, records));
    else if (step.difference !== 0 && !isRepeated(predecessor ^ step.difference)) addCandidate(step, parent, records);
  }
}

/** Whether an earlier candidate has this exact hash. It is remembered. */
function isRepeated(hash: u64): bool {
  const slot = cache + 8 * usize(hash >> (64 - cacheBits));
  const earlier = load<u64>(slot);
  store<u64>(slot, hash);
  return earlier === hash;
}

/** Lists the steps of a lane for the state graph, which also needs those to known states. */
function addEdges(lane: u32, source: u32): void {
  const records = recordsAt();
  const from = flips.start + flips.used;
  for (let offset = isTrapped(source) ? 0 : firstStepOf(lane); offset !== 0;) {
    const step = changetype<Step>(records + offset);
    offset = step.next;
    if (!step.isExcluded && step.difference !== 0)
      addEdge(fingerprintOf(from, writeFlips(step, from, records)), step.difference);
  }
  endEdges(source);
}

/** Writes the features that a step flips, and returns the address after them. */
function writeFlips(step: Step, from: usize, records: usize): usize {
  const instruction = step.instruction;
  const fixedEnd = instruction + 4 * (stepWords + word(instruction, stepFlips));
  let to = from;
  for (let at = instruction + 4 * stepWords; at < fixedEnd; at += 4, to += 2) store<u16>(to, load<u32>(at));
  for (let offset = step.flips; offset !== 0; to += 2) {
    const flip = changetype<Flip>(records + offset);
    offset = flip.next;
    store<u16>(to, flip.feature);
  }
  return to;
}

/** Appends the successor of a step, and returns its address. */
function addCandidate(step: Step, parent: u32, records: usize): usize {
  const start = flips.start;
  const from = start + flips.used;
  const to = inline.always(writeFlips(step, from, records));
  const candidate = candidates.start + candidates.used;
  flips.used = to - start;
  candidates.used += candidateBytes;
  store<u64>(candidate, fingerprintOf(from, to), 4 * candidateLow);
  store<u32>(candidate, parent, 4 * candidateParent);
  store<u32>(candidate, word(step.instruction, stepAction), 4 * candidateAction);
  store<u32>(candidate, (from - start) / 2, 4 * candidateFrom);
  store<u32>(candidate, (to - start) / 2, 4 * candidateTo);
  return candidate;
}
