import { spend, ticks } from "../../runtime/index.ts";
import { attachBinary, attachLong } from "./attach.ts";
import { addLearned } from "./learn.ts";
import { backtrack } from "./backtrack.ts";
import { toDimacs } from "./literal.ts";
import { propagate } from "./propagate.ts";
import { proveFixed } from "./prove-fixed.ts";
import type { State } from "./state.ts";

/** Adds an original clause. Repeated literals and those false at level 0 are dropped; a tautology, or a clause true at
 *  level 0, is not added. As much of the trail is kept as the new clause allows. */
export function addLiterals(state: State, literals: readonly number[], glue = 0): void {
  spend(ticks.clause);
  if (!state.consistent) return;
  const size = normalize(state, literals);
  if (size < 0) return;
  const clause = state.learned; // free between analyses
  if (size === 0) state.refute();
  else if (size === 1) addUnit(state, clause[0]);
  else {
    makeWatchable(state, clause, size);
    if (size === 2) attachBinary(state, clause[0], clause[1]);
    else if (glue > 0) addLearned(state, clause, size, Math.min(glue, size - 1));
    else attachLong(state, state.arena.allocate(clause, size, 0));
  }
}

/** Writes what remains of the clause to `state.learned`; its size, or -1 when it is always true. */
function normalize(state: State, literals: readonly number[]): number {
  const assignment = state.assignment;
  const stamp = state.nextStamp();
  let size = 0;
  for (let i = 0; i < literals.length; i++) {
    const literal = literals[i];
    if (state.stamps[literal ^ 1] === stamp) return -1;
    if (state.stamps[literal] === stamp) continue;
    state.stamps[literal] = stamp;
    const fixed = assignment.fixed(literal);
    if (fixed > 0) return -1;
    if (fixed < 0) continue;
    state.learned[size++] = literal; // it has room for every variable
  }
  if (state.proof !== undefined && size > 0 && size < literals.length) {
    state.prove(state.learned, 0, size);
    state.proof.delete(literals.map(toDimacs));
  }
  return size;
}

function addUnit(state: State, literal: number): void {
  backtrack(state, 0);
  state.assignment.assign(literal, 0);
  if (propagate(state) !== 0) state.refute();
  else if (state.proof !== undefined) proveFixed(state);
}

/** Above every level. */
const notFalse = 0x3fffffff;

/** Brings two literals to the front that are not false, after undoing the levels that stand against it. */
function makeWatchable(state: State, clause: Int32Array, size: number): void {
  const assignment = state.assignment;
  for (let place = 0; place < 2; place++) {
    let best = place;
    let bestRank = -1;
    for (let i = place; i < size && bestRank < notFalse; i++) {
      const rank = assignment.values[clause[i]] >= 0 ? notFalse : assignment.levelOf(clause[i] >> 1);
      if (rank > bestRank) {
        best = i;
        bestRank = rank;
      }
    }
    const literal = clause[best];
    clause[best] = clause[place];
    clause[place] = literal;
    if (bestRank < notFalse) backtrack(state, bestRank - 1);
  }
}
