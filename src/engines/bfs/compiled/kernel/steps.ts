// Records the steps that the lanes take. A program finds them action by action, but the queue needs them state by
// state, so each lane has a linked list.
import {
  lanes,
  registerBytes,
  stepExcluded,
  stepFlips,
  stepGuard,
  stepKey,
  stepWayBits,
  stepWords,
  stepWrites,
} from "../format.ts";
import { exactKey, registers, word } from "./circuit.ts";
import { countLanes, lanesUnlike, lanesWhere, listedLane, listLanes, liveLanes } from "./masks.ts";
import { Region } from "./region.ts";

/** One step of one state. It is a view of `records`, and never constructed. */
export class Step {
  /** The exclusive or of the exact keys of all features that flip; 0 for a stuttering step. */
  difference: u64 = 0;
  /** The offset of the lane's next step, or 0. */
  next: u32 = 0;
  /** The address of its instruction. */
  instruction: usize = 0;
  /** The offset of the first `Flip` that its instruction does not always make, or 0. */
  flips: u32 = 0;
  ways: u16 = 0;
  isExcluded: bool = false;
}

export class Flip {
  feature: u32 = 0;
  next: u32 = 0;
}

const stepBytes: u32 = 24;
const flipBytes: u32 = 8;

/** The steps and flips of one run. It starts with a blank step for each lane, which heads that lane's list. */
const records = new Region();
/** For each lane, the offset of its last step. */
const lasts = memory.data(4 * lanes, 4);
const enabled = memory.data(registerBytes, registerBytes);
const selected = memory.data(registerBytes, registerBytes);

/** The number of steps, and that of all their flips. */
export let recordedSteps: u32 = 0;
export let recordedFlips: u64 = 0;
/** The writes that this instance has executed. */
export let comparedWrites: f64 = 0;

/** Returns the address from which the offsets count. */
export function recordsAt(): usize {
  return records.start;
}

function stepAt(offset: u32): Step {
  return changetype<Step>(records.start + offset);
}

/** Returns the offset of a lane's first step, or 0. */
export function firstStepOf(lane: u32): u32 {
  return stepAt(lane * stepBytes).next;
}

export function clearSteps(): void {
  records.zeros(lanes * stepBytes);
  records.used = lanes * stepBytes;
  recordedSteps = 0;
  recordedFlips = 0;
  for (let lane = 0; lane < lanes; lane++) store<u32>(lasts + 4 * lane, lane * stepBytes);
}

/** Executes a step instruction, and returns the address after it. */
export function recordSteps(instruction: usize): usize {
  const writes = instruction + 4 * (stepWords + word(instruction, stepFlips));
  const wayBits = writes + 8 * word(instruction, stepWrites);
  const end = wayBits + 4 * word(instruction, stepWayBits);
  if (!lanesWhere(enabled, word(instruction, stepGuard), liveLanes)) return end;
  appendSteps(instruction, wayBits === end ? 1 : 0);
  comparedWrites += word(instruction, stepWrites);
  for (let at = writes; at < wayBits; at += 8) {
    const feature = word(at, 0);
    if (lanesUnlike(selected, word(at, 1), registers + (feature + 1) * registerBytes, enabled)) appendFlips(feature);
  }
  for (let at = wayBits, weight: u16 = 1; at < end; at += 4, weight *= 2)
    for (let i = listEnabled(word(at, 0)); i > 0; i--) lastStepOf(listedLane(i - 1)).ways += weight;
  for (let i = listEnabled(word(instruction, stepExcluded)); i > 0; i--)
    lastStepOf(listedLane(i - 1)).isExcluded = true;
  return end;
}

function lastStepOf(lane: u32): Step {
  return stepAt(word(lasts, lane));
}

/** Lists the enabled lanes in which an operand is true. */
function listEnabled(operand: u32): u32 {
  return lanesWhere(selected, operand, enabled) ? listLanes(selected) : 0;
}

function appendSteps(instruction: usize, ways: u16): void {
  const count = countLanes(enabled);
  records.reserveForSteps(count * stepBytes);
  recordedSteps += count;
  recordedFlips += count * word(instruction, stepFlips);
  const start = records.start;
  const difference = load<u64>(instruction + 4 * stepKey);
  let offset = u32(records.used);
  for (let k = 0; k < registerBytes; k += 8)
    for (let bits = load<u64>(enabled + k); bits !== 0; bits &= bits - 1, offset += stepBytes) {
      const last = lasts + 4 * (8 * k + u32(ctz(bits)));
      const step = changetype<Step>(start + offset);
      step.difference = difference;
      step.next = 0;
      step.instruction = instruction;
      step.flips = 0;
      step.ways = ways;
      step.isExcluded = false;
      changetype<Step>(start + load<u32>(last)).next = offset;
      store<u32>(last, offset);
    }
  records.used = offset;
}

/** Flips a feature in the last step of each selected lane. */
function appendFlips(feature: u32): void {
  const count = countLanes(selected);
  records.reserveForSteps(count * flipBytes);
  recordedFlips += count;
  const start = records.start;
  const key = exactKey(feature);
  let offset = u32(records.used);
  for (let k = 0; k < registerBytes; k += 8)
    for (let bits = load<u64>(selected + k); bits !== 0; bits &= bits - 1, offset += flipBytes) {
      const step = changetype<Step>(start + word(lasts, 8 * k + u32(ctz(bits))));
      const flip = changetype<Flip>(start + offset);
      flip.feature = feature;
      flip.next = step.flips;
      step.flips = offset;
      step.difference ^= key;
    }
  records.used = offset;
}
