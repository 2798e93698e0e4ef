// The one circuit of this instance of the kernel.
import {
  actionsField,
  atomsAtField,
  checksAtField,
  checksDeadlockField,
  checksKnownField,
  exactKeysAtField,
  excludesAllField,
  featuresField,
  keepsExcludedField,
  keyBytesField,
  keysAtField,
  listsEdgesField,
  registerBytes,
  registersField,
  stateWordsField,
  stepsAtField,
  stepWordsField,
} from "../format.ts";
import { allocate } from "./region.ts";

/** The number of features that the circuit knows. */
export let features: u32 = 0;
export let actions: u32 = 0;
export let checksDeadlock: bool = false;
export let checksKnown: bool = false;
export let keepsExcluded: bool = false;
export let excludesAll: bool = false;
export let keyBytes: usize = 0;
export let listsEdges: bool = false;
export let stateWords: u32 = 0;
export let stepWords: u32 = 0;
// addresses
let header: usize = 0;
export let keys: usize = 0;
export let exactKeys: usize = 0;
export let stepsProgram: usize = 0;
export let checksProgram: usize = 0;
export let registers: usize = 0;

/** Returns a word of the circuit, of an instruction or of a record. */
export function word(at: usize, index: u32): u32 {
  return load<u32>(at + 4 * index);
}

export function exactKey(feature: u32): u64 {
  return load<u64>(exactKeys + 8 * feature);
}

/** Returns the address of the program of a group of atoms, or 0. */
export function atomsProgram(group: u32): usize {
  const index = word(header, atomsAtField + group);
  return index === 0 ? 0 : header + 4 * index;
}

/** Reads the header of the circuit at this address, and allocates its registers. */
export function openCircuit(at: usize): void {
  header = at;
  features = word(at, featuresField);
  actions = word(at, actionsField);
  checksDeadlock = word(at, checksDeadlockField) !== 0;
  checksKnown = word(at, checksKnownField) !== 0;
  keepsExcluded = word(at, keepsExcludedField) !== 0;
  excludesAll = word(at, excludesAllField) !== 0;
  keyBytes = word(at, keyBytesField);
  listsEdges = word(at, listsEdgesField) !== 0;
  stateWords = word(at, stateWordsField);
  stepWords = word(at, stepWordsField);
  keys = at + 4 * word(at, keysAtField);
  exactKeys = at + 4 * word(at, exactKeysAtField);
  stepsProgram = at + 4 * word(at, stepsAtField);
  checksProgram = at + 4 * word(at, checksAtField);
  // each register is one cache line
  registers = (allocate(u64(word(at, registersField) + 1) * registerBytes) + registerBytes - 1) & ~(registerBytes - 1);
  memory.fill(registers, 0xff, registerBytes);
}
