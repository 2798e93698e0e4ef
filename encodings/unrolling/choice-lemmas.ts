// Redundant clauses about the structure of a symbolic state, which speed up bounded model checking.
import { not, type Term, type TermTable, TRUE } from "../../src/solver/term/term-table.ts";
import type { StateSym, Sym } from "../tla/index.ts";

/** The most alternatives of a choice that get pairwise exclusion clauses, whose number is quadratic. */
const maxExclusive = 40;

/** Returns the representation invariant of a state: exactly one alternative of each choice holds, and a sequence has no
 *  gaps. A solver would otherwise derive this from all earlier steps, again for each query. A nested value is
 *  constrained only where it is present.
 *
 *  Precondition: the step to this state is asserted, and its evaluation errors are excluded. Otherwise all guards of a
 *  choice may be false, and the lemmas would exclude behaviours. */
export function choiceLemmas(terms: TermTable, state: StateSym): readonly Term[] {
  const lemmas = new Set<Term>();
  const exactlyOne = (guards: readonly Term[], present: Term): void => {
    lemmas.add(terms.implies(present, terms.any(guards)));
    // "at most one" takes a clause for each pair
    if (guards.length > maxExclusive) return;
    for (const [i, a] of guards.entries())
      for (const b of guards.slice(0, i)) lemmas.add(not(terms.and(present, terms.and(a, b))));
  };
  const visit = (sym: Sym, present: Term): void => {
    const isChoice = sym.kind === "choice" || sym.kind === "union";
    if (!isChoice && sym.kind !== "set" && sym.kind !== "function") return;
    const parts = isChoice ? sym.alternatives : sym.cells;
    const guards = parts.map((part) => part.guard);
    if (isChoice) exactlyOne(guards, present);
    if (sym.kind === "function" && sym.sequence)
      for (let i = 1; i < guards.length; i++) lemmas.add(terms.implies(terms.and(present, guards[i]), guards[i - 1]));
    for (const { guard, value } of parts) if (value.kind !== "ground") visit(value, terms.and(present, guard));
  };
  for (const value of state) if (value !== null) visit(value, TRUE);
  lemmas.delete(TRUE);
  return [...lemmas];
}
