// The batch that is being expanded, and the counts of its steps.
import { stepAction, trapped } from "../format.ts";
import { actions, word } from "./circuit.ts";
import { Region } from "./region.ts";
import { firstStepOf, recordsAt, Step } from "./steps.ts";

const batch = new Region();
export let stateCount: u32 = 0;
/** For each state: the address after it; its number of successors with repetitions, or `trapped`; and a checksum of its
 *  steps. */
const ends = new Region();
const generated = new Region();
const checksums = new Region();
/** For each action: how often it was taken, as a double; and the index of a state that has taken it. */
const taken = new Region();
const witnesses = new Region();

export function statesAt(): usize {
  return batch.start;
}

export function generatedAt(): usize {
  return generated.start;
}

export function checksumsAt(): usize {
  return checksums.start;
}

export function takenAt(): usize {
  return taken.start;
}

export function witnessesAt(): usize {
  return witnesses.start;
}

/** Returns the address to which the host copies a batch of so many bytes. Its first `count` states are expanded. */
export function openBatch(bytes: usize, count: u32): usize {
  stateCount = count;
  ends.zeros(4 * count);
  generated.zeros(4 * count);
  checksums.zeros(8 * count);
  batch.reserve(bytes);
  return batch.start;
}

export function endOf(state: u32): usize {
  return word(ends.start, state);
}

export function setEnd(state: u32, end: usize): void {
  store<u32>(ends.start + 4 * state, u32(end));
}

export function trap(state: u32): void {
  store<i32>(generated.start + 4 * state, trapped);
}

export function isTrapped(state: u32): bool {
  return load<i32>(generated.start + 4 * state) === trapped;
}

export function clearActionCounts(): void {
  taken.zeros(8 * actions);
  witnesses.zeros(4 * actions);
}

/** Counts the recorded steps of a lane, which holds this state. */
export function countSteps(lane: u32, state: u32): void {
  const records = recordsAt();
  const takenStart = taken.start;
  const witnessesStart = witnesses.start;
  let count: u32 = 0;
  let checksum: u64 = 0;
  for (let offset = firstStepOf(lane); offset !== 0;) {
    const step = changetype<Step>(records + offset);
    const action = word(step.instruction, stepAction);
    const ways: u32 = step.ways;
    count += ways;
    checksum += step.difference * (u64(2 * action + 1) * ways);
    offset = step.next;
    store<f64>(takenStart + 8 * action, load<f64>(takenStart + 8 * action) + i32(ways));
    store<u32>(witnessesStart + 4 * action, state);
  }
  store<u32>(generated.start + 4 * state, count);
  store<u64>(checksums.start + 8 * state, checksum);
}
