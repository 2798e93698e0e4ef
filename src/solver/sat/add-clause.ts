import { addLiterals } from "./add-literals.ts";
import { fromDimacs } from "./literal.ts";
import { restore } from "./restore.ts";
import type { State } from "./state.ts";

/** Adds an original clause of DIMACS literals, and brings back eliminated variables that it mentions. */
export function addClause(state: State, clause: Iterable<number>): void {
  const literals: number[] = [];
  for (const literal of clause) literals.push(fromDimacs(literal));
  if (state.removed.count > 0) {
    for (const literal of literals) if (state.removed.has(literal >> 1)) restore(state, literal >> 1);
  }
  addLiterals(state, literals);
}
