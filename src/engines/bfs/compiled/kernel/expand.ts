// Expands a batch, 512 states at a time: load them, find their steps, check the successors, and count.
import { endOfState, lanes, stepAction, trapped } from "../format.ts";
import {
  addCandidate,
  beginCandidates,
  checkCandidates,
  clearCandidates,
  isRepeated,
  nextPredecessor,
} from "./candidates.ts";
import { actions, checksDeadlock, features, stepsProgram, word } from "./circuit.ts";
import { clearFeatures, flipFrom } from "./lanes.ts";
import { listedLane, listLanes, trappedLanes } from "./masks.ts";
import { Region } from "./region.ts";
import { run } from "./run.ts";
import { clearSteps, firstStepOf, stepAt } from "./steps.ts";

const batch = new Region();
/** For each state: its number of successors with repetitions, or `trapped`; and a checksum of its steps. */
const generated = new Region();
const checksums = new Region();
/** For each action: how often it was taken, as a double; and the index of a state that has taken it. */
const taken = new Region();
const witnesses = new Region();

/** For each feature that the circuit does not know, whether the state has it; and how many it has. */
const hasUnknown = memory.data(endOfState);
let unknownCount: i32 = 0;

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

/** Returns the address to which the host copies a batch of so many bytes. */
export function reserveBatch(bytes: usize): usize {
  batch.reserve(bytes);
  return batch.start;
}

/** Expands the first `count` states of the batch. The result does not depend on earlier calls. */
export function expand(count: u32): void {
  generated.zeros(4 * count);
  checksums.zeros(8 * count);
  taken.zeros(8 * actions);
  witnesses.zeros(4 * actions);
  memory.fill(hasUnknown, 0, endOfState);
  unknownCount = 0;
  clearFeatures();
  clearCandidates();
  for (let first: u32 = 0, states = batch.start; first < count; first += lanes) {
    const size = min<u32>(lanes, count - first);
    loadStates(states, first, size);
    findSteps(first, size);
    states = collectCandidates(states, first, size);
    for (let lane: u32 = 0; lane < size; lane++) if (!isTrapped(first + lane)) countSteps(lane, first + lane);
  }
}

function trap(state: u32): void {
  store<i32>(generated.start + 4 * state, trapped);
}

function isTrapped(state: u32): bool {
  return load<i32>(generated.start + 4 * state) === trapped;
}

function loadStates(states: usize, first: u32, size: u32): void {
  for (let lane: u32 = 0, at = states; lane < size; lane++, at += 2) {
    for (; load<u16>(at) !== endOfState; at += 2) {
      const feature: u32 = load<u16>(at);
      if (feature < features) flipFrom(feature, lane);
      else {
        const has = load<u8>(hasUnknown + feature) ^ 1;
        store<u8>(hasUnknown + feature, has);
        unknownCount += has === 1 ? 1 : -1;
      }
    }
    if (unknownCount > 0) trap(first + lane);
  }
}

function findSteps(first: u32, size: u32): void {
  clearSteps();
  run(stepsProgram, size);
  for (let i = listLanes(trappedLanes); i > 0; i--) trap(first + listedLane(i - 1));
  if (checksDeadlock) for (let lane: u32 = 0; lane < size; lane++) if (firstStepOf(lane) === 0) trap(first + lane);
}

/** Returns the address after the states. */
function collectCandidates(states: usize, first: u32, size: u32): usize {
  beginCandidates();
  let at = states;
  for (let lane: u32 = 0; lane < size; lane++) {
    at = nextPredecessor(at);
    if (isTrapped(first + lane)) continue;
    for (let offset = firstStepOf(lane); offset !== 0; offset = stepAt(offset).next) {
      const step = stepAt(offset);
      if (!isRepeated(step) && addCandidate(step, first + lane)) checkCandidates(generated.start);
    }
  }
  checkCandidates(generated.start);
  return at;
}

function countSteps(lane: u32, state: u32): void {
  let count: u32 = 0;
  let checksum: u64 = 0;
  for (let offset = firstStepOf(lane); offset !== 0; offset = stepAt(offset).next) {
    const step = stepAt(offset);
    const action = word(step.instruction, stepAction);
    count += step.ways;
    checksum += step.difference * u64(2 * action + 1) * step.ways;
    store<f64>(taken.start + 8 * action, load<f64>(taken.start + 8 * action) + step.ways);
    store<u32>(witnesses.start + 4 * action, state);
  }
  store<u32>(generated.start + 4 * state, count);
  store<u64>(checksums.start + 8 * state, checksum);
}
