// Turns steps into candidates for the queue, and runs the checks on them. Most duplicates in a breadth-first search
// are successors of neighbours, so a small cache removes them before they cost a fingerprint or a lookup in the table.
import {
  candidateAction,
  candidateFrom,
  candidateLow,
  candidateParent,
  candidateTo,
  candidateWords,
  dropped,
  endOfState,
  lanes,
  stepAction,
  stepFlips,
  stepWords,
  trapped,
} from "../format.ts";
import { checksProgram, exactKey, features, word } from "./circuit.ts";
import { fingerprintOf, flipInPredecessor, resetPredecessor } from "./fingerprint.ts";
import { broadcast, flipFrom, flipIn } from "./lanes.ts";
import { excludedLanes, listedLane, listLanes, trappedLanes } from "./masks.ts";
import { Region } from "./region.ts";
import { run } from "./run.ts";
import { flipAt, Step } from "./steps.ts";

const candidateBytes = 4 * candidateWords;
const candidates = new Region();
const flips = new Region();
/** The number of candidates at the end that are not checked yet. They are in the first lanes. */
let unchecked: u32 = 0;
let hasExcluded: bool = false;

/** The predecessor, with a byte for each feature, and its exact hash. */
const row = memory.data(endOfState);
let exactHash: u64 = 0;

/** The exact hashes of this batch's candidates, each in the slot of its top bits. An equal hash means an equal state,
 *  and not just an equal view, so the earlier candidate has had the same checks. */
const cacheBits = 15;
const cache = memory.data(8 << cacheBits, 8);

export function candidatesAt(): usize {
  return candidates.start;
}

export function candidateCount(): usize {
  return candidates.used / candidateBytes;
}

export function flipsAt(): usize {
  return flips.start;
}

export function flipCount(): usize {
  return flips.used / 2;
}

/** Whether a constraint has excluded a successor. */
export function isCut(): bool {
  return hasExcluded;
}

export function clearCandidates(): void {
  candidates.used = 0;
  flips.used = 0;
  hasExcluded = false;
  memory.fill(row, 0, features);
  memory.fill(cache, 0, 8 << cacheBits);
  exactHash = 1; // an empty slot of the cache is 0
  resetPredecessor();
}

/** Takes over the registers after the program of the steps. */
export function beginCandidates(): void {
  broadcast(row);
}

/** Makes the state at this address of the batch the predecessor, and returns the address of the following one. */
export function nextPredecessor(state: usize): usize {
  let at = state;
  for (; load<u16>(at) !== endOfState; at += 2) {
    const feature: u32 = load<u16>(at);
    if (feature >= features) continue;
    store<u8>(row + feature, load<u8>(row + feature) ^ 1);
    exactHash ^= exactKey(feature);
    flipFrom(feature, unchecked);
    flipInPredecessor(feature);
  }
  return at + 2;
}

/** Whether a step leads to the predecessor itself or to an earlier candidate. If not, its successor is remembered. */
export function isRepeated(step: Step): bool {
  // a state that only an excluded step has reached is not in the queue
  if (step.isExcluded) return false;
  const hash = exactHash ^ step.difference;
  const slot = cache + 8 * usize(hash >> (64 - cacheBits));
  if (step.difference === 0 || load<u64>(slot) === hash) return true;
  store<u64>(slot, hash);
  return false;
}

/** Appends the successor of a step. Returns whether all lanes are taken, so that `checkCandidates` is due. */
export function addCandidate(step: Step, parent: u32): bool {
  flips.reserve(2 * features);
  candidates.reserve(candidateBytes);
  const instruction = step.instruction;
  const from = flips.used;
  for (let i: u32 = 0; i < word(instruction, stepFlips); i++) addFlip(word(instruction, stepWords + i));
  for (let at = step.flips; at !== 0; at = flipAt(at).next) addFlip(flipAt(at).feature);
  const candidate = candidates.start + candidates.used;
  store<u64>(candidate, fingerprintOf(flips.start + from, flips.start + flips.used), 4 * candidateLow);
  store<u32>(candidate, parent, 4 * candidateParent);
  store<u32>(candidate, word(instruction, stepAction), 4 * candidateAction);
  store<u32>(candidate, from / 2, 4 * candidateFrom);
  store<u32>(candidate, flips.used / 2, 4 * candidateTo);
  if (step.isExcluded) exclude(candidate);
  candidates.used += candidateBytes;
  return ++unchecked === lanes;
}

/** Checks the latest candidates. A failure traps the predecessor, in `generated`, which has a word for each state. */
export function checkCandidates(generated: usize): void {
  const first = candidates.start + candidates.used - unchecked * candidateBytes;
  run(checksProgram, unchecked);
  for (let i = listLanes(trappedLanes); i > 0; i--)
    store<i32>(generated + 4 * word(first + listedLane(i - 1) * candidateBytes, candidateParent), trapped);
  for (let i = listLanes(excludedLanes); i > 0; i--) exclude(first + listedLane(i - 1) * candidateBytes);
  unchecked = 0;
  broadcast(row);
}

function addFlip(feature: u32): void {
  store<u16>(flips.start + flips.used, feature);
  flips.used += 2;
  flipIn(feature, unchecked);
}

function exclude(candidate: usize): void {
  store<i32>(candidate, dropped, 4 * candidateAction);
  hasExcluded = true;
}
