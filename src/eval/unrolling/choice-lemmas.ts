import { tuning } from "../../runtime/index.ts";
import { not, type Term, type TermTable, TRUE } from "../../solver/term/term-table.ts";
import type { StateSym, Sym } from "../symbolic/index.ts";

/** Returns the representation invariant of a state: exactly one alternative of each choice holds, and a sequence has no
 *  gaps. A solver would otherwise derive it from all earlier steps, again for each query.
 *  Precondition: the step to this state is asserted, and its evaluation errors are excluded. Otherwise no guard of a
 *  merge may hold, and the lemmas would exclude behaviours. A part is constrained only where it is present. */
export function choiceLemmas(terms: TermTable, state: StateSym): readonly Term[] {
  const lemmas = new Set<Term>();
  const exactlyOne = (guards: readonly Term[], present: Term): void => {
    lemmas.add(terms.implies(present, terms.any(guards)));
    if (guards.length > tuning.bounded.maxExclusive) return;
    for (const [i, a] of guards.entries())
      for (const b of guards.slice(0, i)) lemmas.add(not(terms.and(present, terms.and(a, b))));
  };
  const visit = (s: Sym, present: Term): void => {
    const isChoice = s.kind === "choice" || s.kind === "union";
    if (!isChoice && s.kind !== "set" && s.kind !== "function") return;
    const parts = isChoice ? s.alternatives : s.cells;
    const guards = parts.map((part) => part.guard);
    if (isChoice) exactlyOne(guards, present);
    if (s.kind === "function" && s.sequence)
      for (let i = 1; i < guards.length; i++) lemmas.add(terms.implies(terms.and(present, guards[i]), guards[i - 1]));
    for (const { guard, value } of parts) if (value.kind !== "ground") visit(value, terms.and(present, guard));
  };
  for (const value of state) if (value !== null) visit(value, TRUE);
  lemmas.delete(TRUE);
  return [...lemmas];
}
