import { backtrack } from "./backtrack.ts";
import { learnedFlag, usedFlag, usefulGlue, withGlue } from "./clause-arena.ts";
import { attachBinary, attachLong } from "./attach.ts";
import { growInt32 } from "../../base/grow.ts";
import { toDimacs } from "./literal.ts";
import type { State } from "./state.ts";
import { subsumeEagerly } from "./subsume-eagerly.ts";

/** Jumps back to where the clause in `state.learned` becomes unit, adds it and assigns its literal 0. */
export function learn(state: State): void {
  const { learned, learnedSize, learnedGlue } = state;
  if (state.options.lemmas !== undefined) tellOthers(state, state.options.lemmas);
  backtrack(state, state.jumpLevel);
  const literal = learned[0];
  if (learnedSize === 1) {
    state.assignment.assign(literal, 0);
  } else if (learnedSize === 2) {
    attachBinary(state, literal, learned[1]);
    state.assignment.assign(literal, -learned[1]);
  } else {
    subsumeEagerly(state);
    const glue = Math.min(learnedGlue, learnedSize - 1);
    const clause = addLearned(state, learned, learnedSize, glue);
    state.assignment.assign(literal, clause);
  }
}

/** Literals and levels of a clause that others are told of. Two solvers of a hard induction need 0.70 times the conflicts of one
 *  each without any such clause, 0.65 with 8 and 2, 0.58 with these, and 0.53 with all; eight need 0.42 and 0.19. */
const mostShared = 60;
const mostLevels = 10;

function tellOthers({ learned, learnedSize, learnedGlue }: State, lemmas: number[]): void {
  if (learnedSize > 2 && (learnedSize > mostShared || learnedGlue > mostLevels)) return;
  lemmas.push(learnedGlue, learnedSize);
  for (let i = 0; i < learnedSize; i++) lemmas.push(toDimacs(learned[i]));
}

/** Stores a learned clause of at least three literals, the first two to be watched, and returns its reference. */
export function addLearned(state: State, literals: Int32Array, size: number, glue: number): number {
  const used = glue <= usefulGlue ? usedFlag : 0;
  const clause = state.arena.allocate(literals, size, withGlue(learnedFlag | used, glue));
  attachLong(state, clause);
  state.learnedClauses = growInt32(state.learnedClauses, state.learnedCount + 1);
  state.learnedClauses[state.learnedCount++] = clause;
  return clause;
}
