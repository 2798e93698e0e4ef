// Lists the edges of the state graph, and decides the atoms of temporal formulas; see NOTE(compiled atoms).
import { atomGroups, edgeBits, edgeLow, sourceBits, sourceEnd, stepAction } from "../format.ts";
import { atomsProgram, stateWords, stepWords, word } from "./circuit.ts";
import { hasLane, trappedLanes } from "./masks.ts";
import { Region } from "./region.ts";
import { run } from "./run.ts";
import { clearSteps, firstStepOf, recordsAt, Step } from "./steps.ts";

const sources = new Region();
const edges = new Region();
/** For each edge, the `difference` of its step. */
const differences = new Region();

export function sourcesAt(): usize {
  return sources.start;
}

export function sourceWordCount(): usize {
  return sources.used / 4;
}

export function edgesAt(): usize {
  return edges.start;
}

export function edgeWordCount(): usize {
  return edges.used / 4;
}

function sourceAt(state: u32): usize {
  return sources.start + 4 * state * (sourceBits + stateWords);
}

function edgeAt(index: u32): usize {
  return edges.start + 4 * index * (edgeBits + stepWords);
}

/** Prepares for a batch of so many states. */
export function clearEdges(count: u32): void {
  const bytes = 4 * count * (sourceBits + stateWords);
  sources.zeros(bytes);
  sources.used = bytes;
  edges.used = 0;
  differences.used = 0;
}

export function addEdge(fingerprint: u64, difference: u64): void {
  const bytes = 4 * (edgeBits + stepWords);
  edges.reserveForSteps(bytes);
  differences.reserve(8);
  const edge = edges.start + edges.used;
  store<u64>(edge, fingerprint, 4 * edgeLow);
  for (let at = edge + 4 * edgeBits; at < edge + bytes; at += 4) store<u32>(at, 0);
  store<u64>(differences.start + differences.used, difference);
  edges.used += bytes;
  differences.used += 8;
}

/** Gives a state the edges that were added since the one before. */
export function endEdges(state: u32): void {
  store<u32>(sourceAt(state), u32(differences.used / 8), 4 * sourceEnd);
}

/** Runs the program of each group of atoms, which replaces the recorded steps. The `size` lanes hold the states from this
 *  index on. */
export function decideAtoms(first: u32, size: u32): void {
  for (let group: u32 = 0; group < u32(atomGroups); group++) {
    if (atomsProgram(group) === 0) continue;
    clearSteps();
    run(atomsProgram(group), size);
    for (let lane: u32 = 0; lane < size; lane++)
      if (!hasLane(trappedLanes, lane)) writeAtoms(group, lane, first + lane);
  }
}

function writeAtoms(group: u32, lane: u32, state: u32): void {
  const records = recordsAt();
  const bits = sourceAt(state) + 4 * sourceBits;
  const from: u32 = state === 0 ? 0 : word(sourceAt(state - 1), sourceEnd);
  const to = word(sourceAt(state), sourceEnd);
  setBit(bits, group);
  for (let offset = firstStepOf(lane); offset !== 0;) {
    const step = changetype<Step>(records + offset);
    const bit = word(step.instruction, stepAction);
    const difference = step.difference;
    offset = step.next;
    setBit(bits, bit);
    if (difference === 0) continue; // a state predicate
    for (let edge = from; edge < to; edge++)
      if (load<u64>(differences.start + 8 * edge) === difference) setBit(edgeAt(edge) + 4 * edgeBits, bit - atomGroups);
  }
}

function setBit(words: usize, bit: u32): void {
  const at = words + 4 * (bit >> 5);
  store<u32>(at, load<u32>(at) | (1 << bit));
}
