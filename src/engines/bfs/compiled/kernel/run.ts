// The interpreter of a circuit's programs.
import { endOp, excludeOp, gatesOp, registerBytes, stepOp, testOp, trapOp } from "../format.ts";
import { registers, word } from "./circuit.ts";
import { writePrefix } from "./lanes.ts";
import { addLanes, excludedLanes, lanesWhere, liveLanes, signOf, trappedLanes } from "./masks.ts";
import { comparedWrites, recordSteps } from "./steps.ts";

const selected = memory.data(registerBytes, registerBytes);

/** The gates that this instance has evaluated. */
let gates: f64 = 0;

/** Comparing a feature with its next value costs as much as so many gates. */
const gatesPerWrite = 3;

export function gateCount(): f64 {
  return gates + gatesPerWrite * comparedWrites;
}

/** Runs a program on the first `count` lanes. It fills `trappedLanes` and `excludedLanes`, and records steps. */
export function run(program: usize, count: u32): void {
  writePrefix(liveLanes, count);
  memory.fill(trappedLanes, 0, registerBytes);
  memory.fill(excludedLanes, 0, registerBytes);
  for (let at = program; word(at, 0) !== endOp;) {
    const opcode = word(at, 0);
    if (opcode === gatesOp) at = evaluateGates(at + 8, word(at, 1));
    else if (opcode === stepOp) at = recordSteps(at);
    else {
      const isAny = lanesWhere(selected, word(at, 1), liveLanes);
      if (opcode === testOp) at += 12 + (isAny ? 0 : 4 * word(at, 2));
      else {
        assert(opcode === trapOp || opcode === excludeOp);
        if (isAny) addLanes(opcode === trapOp ? trappedLanes : excludedLanes, selected);
        at += 8;
      }
    }
  }
}

/** Returns the address after the gates. */
function evaluateGates(first: usize, count: u32): usize {
  const base = registers;
  const end = first + 12 * count;
  for (let at = first; at < end; at += 12) {
    const target = base + word(at, 0);
    const left = base + (word(at, 1) & ~1);
    const right = base + (word(at, 2) & ~1);
    const leftSign = signOf(word(at, 1));
    const rightSign = signOf(word(at, 2));
    v128.store(target, v128.and(v128.xor(v128.load(left), leftSign), v128.xor(v128.load(right), rightSign)));
    v128.store(
      target,
      v128.and(v128.xor(v128.load(left, 16), leftSign), v128.xor(v128.load(right, 16), rightSign)),
      16,
    );
    v128.store(
      target,
      v128.and(v128.xor(v128.load(left, 32), leftSign), v128.xor(v128.load(right, 32), rightSign)),
      32,
    );
    v128.store(
      target,
      v128.and(v128.xor(v128.load(left, 48), leftSign), v128.xor(v128.load(right, 48), rightSign)),
      48,
    );
  }
  gates += count;
  return end;
}
